Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &47 [{id: &15 {actor: A, label: 2125104292, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &16 {actor: A, label: 2125104292, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 401294835, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 2125104292, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 2125104292, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798602457.0124807, length: 1.9435062408447266}
          changes: &18
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *5
            row: ["1", "12", f]
            count: 1
          calls:
          - {channel: Http, name: PUT /teams/*, content: &19 {value: "11", key: seats, path: "/teams/1"}, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e44fc68c8dd333e0ba27b31d\"}"]}
          - {channel: Http, name: PUT /teams/*, content: &6 {value: active, key: status, path: "/teams/1"}, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fcb9bc7487f4fed58255cf5b\"}"]}
          - {channel: Http, name: PUT /teams/*, content: &20 {value: "12", key: seats, path: "/teams/1"}, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b4ad03833083d9897e5b1e9d\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_43bace15fa6c5241918cc40d\"}"]}
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [16158, 17676, 20184, 29312, 33677, 34833, 35791, 35871, 35965, 37143, 40727, 41207, 41775, 41811, 42223, 42387, 44427, 45135, 45363, 45527, 46259, 46605]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798602459.0375443, length: 2.034156560897827}
          changes: *18
          calls:
          - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_394e789d7e53226d4352925a\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5adafd951a615f26dadb4443\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fb1751357c1b8ee4789f84f1\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dc0fb74ef3714e2820c4b615\"}"]}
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
          clock: {start: 1798602454.756268, length: 2.1478896141052246}
          changes: *18
          calls:
          - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f4c0cb781dfd1705eca6dcd9\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_afed6ecc16e242eb017d0237\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_21c30fbab27d78e417758f72\"}"]}
          - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_33fd610a6eeaf2eefb8b5b70\"}"]}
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
            clock: {start: 1798602463.1374311, length: 1.7071897983551025}
            changes: *18
            calls:
            - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_48e06868699ac302366215d0\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_580506b828bdca8e4cedb825\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_73c0ed6fd5790a7e8a4112d1\"}"]}
            - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b82ae9e18af14db1e4cd10b2\"}"]}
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
            - [*34, 1]
            - [&39 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &40 [&48 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &41 [&49 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&42 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &43 [&50 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602461.8749554, length: 1.19234299659729}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_affed224c822cca9368048e8\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d47e3dac9bef07fecd055299\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_773d16caae893bc6c095cb9d\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f1acd84aeca175c4ae8e01f7\"}"]}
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
            steps: &44
            - *36
            - *32
            - *37
            - *33
            - *8
            - *10
            events: &45 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &46
            - *38
            - [*39, 2]
            - *40
            - *41
            - [*42, 1]
            - *43
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602464.8991175, length: 1.1565947532653809}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_286741f3a2b019e6cedc8aca\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_168909d519027377d14e795b\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9ade03c2eb6f23bf6d60ee1e\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f94f02765829ab6dbff635e5\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *35
            fault: null
            steps: *44
            events: *45
            trace: *46
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602466.1234791, length: 0.9142706394195557}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_782ca2412e2e6e6de1d821cc\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_44fc4a7d33c3a5dfcc22e917\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_54052a53d92df44e550b796b\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d02f52d85461e8d5825ddc13\"}"]}
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: *23
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *38
            - *47
            - [*39, 3]
            - [*48, 4]
            - [*49, 5]
            - [*50, 2]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602467.0803454, length: 1.1042468547821045}
              changes: *18
              calls:
              - {channel: Http, name: PUT /teams/*, content: *19, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3f02842851dfd7e933194921\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *20, query: key=seats, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_97b7ac0f16987a7dec974d37\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_be8045ba0a05666acf25f2b3\"}"]}
              - {channel: Http, name: PUT /teams/*, content: *6, query: key=status, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_413011706d5cc8113c77e4b6\"}"]}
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
    follow_ups: [[race, 1, {window_end: 'stub: PUT /teams/1 value=11 key=seats', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
