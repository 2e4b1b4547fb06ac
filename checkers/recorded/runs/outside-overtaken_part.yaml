Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, codes, events, items, links, senders]
    indirect: [event_count, has_room, totals]
    routines: [has_room]
    committing: []
    compound: []
    notifying: []
    triggered: [bookings]
    deferred: {}
    unique: {codes: ["1:id"], items: ["1:id"], links: ["1:id"], senders: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &36 {slot: A, statement: &1 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &7 {Call: {name: PUT /teams/*, text: 'stub: PUT /teams/1 value=11 key=seats'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: A, statement: &3 {Call: {name: PUT /teams/*, text: 'stub: PUT /teams/1 value=active key=status'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &9 {Call: {name: PUT /teams/*, text: 'stub: PUT /teams/1 value=12 key=seats'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &38 [&34 {id: &14 {actor: A, label: 401294835, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&45 {id: &15 {actor: A, label: 2125104292, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &16 {actor: A, label: 2125104292, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 401294835, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 2125104292, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 2125104292, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798745181.814634, length: 3.2828221321105957}
          changes: &18
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *5
            row: ["1", "12", f]
            count: 1
          calls:
          - {channel: Http, name: PUT /teams/*, content: &19 {value: "11", key: seats, path: "/teams/1"}, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9cf0c880405ed69eb2916905\"}"]}
          - {channel: Http, name: PUT /teams/*, content: &6 {value: active, key: status, path: "/teams/1"}, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cdc98193e179b1f68e7ef8cb\"}"]}
          - {channel: Http, name: PUT /teams/*, content: &20 {value: "12", key: seats, path: "/teams/1"}, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3fa179d160e72e1971663e71\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e6ad23e69ee4dcebb2b8a9d3\"}"]}
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [20873, 24298, 26883, 27027, 34589, 35239, 36079, 36499, 37611, 38277, 39293, 39927, 40385, 40455, 40463, 41087, 41845, 43335, 43941, 44565, 45429, 45945]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *7, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *9, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - &52 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745185.2464256, length: 3.36802339553833}
          changes: *18
          calls:
          - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5d779af5f52242a629a47f8c\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8f6c12f6e0cd31346c4db9a3\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_10c444f0f0988425e1a24698\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a57670bc02295afccd17562c\"}"]}
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745178.6717448, length: 3.009172201156616}
          changes: *18
          calls:
          - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fcaabfc749d9df35b246ea77\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a8a99c6e811499b5a9167fb3\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_702389b4677a331eff160c93\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8c1c8dd4e2bbc123b09ba525\"}"]}
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745193.2606142, length: 2.901724338531494}
            changes: *18
            calls:
            - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_87e3c6d7204c47e527aaeccb\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e35df00d402402c20b913893\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_89286f6ae322ec4a34195d39\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dc43c3a4e15f65d03d5bc74f\"}"]}
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745196.3534443, length: 2.9270496368408203}
            changes: *18
            calls:
            - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_db16c8010abc7787fa4f7286\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a0135b43fbedeef25095e7b7\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7678452a92b1cf480ab9d2fa\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_514f7b5577b2d3efe093e838\"}"]}
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *32
            - *33
            - *8
            - *10
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - &44 [*34, 1]
            - &46 [&39 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &40 [&47 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &41 [&48 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &42 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &43 [&49 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745189.9771316, length: 3.2261617183685303}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_574b4cebd6c6a9e77cb741a7\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3f3b0ae6cae2515d6d56c66e\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_514b27fba524e520fea2a8d4\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_db368c84304c0bddb2b9e785\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps:
            - *36
            - *37
            - *32
            - *33
            - *8
            - *10
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *38
            - [*39, 1]
            - *40
            - *41
            - *42
            - *43
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745199.375525, length: 2.3306758403778076}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_582445f39e05ba2e1e7a4784\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f9dcd989f14c294d563d83d6\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d868e72a630005b9d68c790f\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e4113b3feba74ae792fa4663\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *32
            - *10
            - *33
            - *8
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *44
            - [*45, 2]
            - *46
            - [*47, 4]
            - [*48, 5]
            - [*49, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745201.8759408, length: 3.3213019371032715}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ffd3607e867050d71c316a14\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0737094b626525eb86382020\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2f4856527eb1ebbb2bb2175a\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_21a3a9c31ea7d843070a1a0b\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *50
            - *51
            - *10
            - *8
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *52
            - [&54 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&55 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&57 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745205.3474977, length: 2.4216201305389404}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9b7ab32a7387ddc91305146e\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_378590f835ef35ebb90c270a\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ebaf28559e85d2e286d021c7\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5f854fe839832f1ee4805a1b\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *50
            - *31
            - *8
            - *51
            - *10
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *52
            - *53
            - [*54, 2]
            - [*55, 4]
            - [*56, 5]
            - [*57, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745207.8910506, length: 2.5934276580810547}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9a52d35197f27e87d00cb8b3\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_086cb810613ffd0c15fc7f6f\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_68d7fa8db0b5e24d3f157ac7\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_62d3ef301289f434a6d22728\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'stub: PUT /teams/1 value=11 key=seats', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
