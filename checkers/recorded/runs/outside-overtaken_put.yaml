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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &22 {slot: A, statement: &1 {Sql: [[UPDATE items SET n = n - 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &5 {Call: {name: PUT /listings/*, text: 'stub: PUT /listings/1 stock=9'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &6 {Call: {name: PUT /listings/*, text: 'stub: PUT /listings/1 stock=8'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&26 [&30 {id: &9 {actor: A, label: 156154437, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 3440312513, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 156154437, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 3440312513, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745088.8210025, length: 0.7313778400421143}
          changes: &12
          - table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *4
            row: ["1", "8", f]
            count: 1
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1711d9c953ad64d514ac5083\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_470f48356adfe1a18dd46c4a\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13578, 20113, 26456, 27470, 33455, 33515, 35331, 37381, 38091, 38475, 38925, 38989, 39427, 40827, 41629, 42747, 43025, 43503, 44563, 45197, 45693, 46485]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [&34 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798745089.5833662, length: 0.6766724586486816}
          changes: *12
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d4bdd280464af91897f9d8e0\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_26539ea365d74b4cfcdb1f8a\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798745087.8058949, length: 0.9549100399017334}
          changes: *12
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2f33bfabfe1bc742a5b65bc0\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f25ddca780c9566535ee8e99\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798745091.1768293, length: 1.2588422298431396}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a5ac03f4f3f93a7eb5992de2\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_92f89abbce6bc92e5b65bfc1\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798745092.488757, length: 1.0729308128356934}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9e58fd0baf4512fe2161cbe0\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6edc0640a2652b090bb2b591\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *23
            - *24
            - *25
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*26, [&31 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1], &32 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], &33 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745090.5447922, length: 0.5958521366119385}
              changes: *12
              calls: [{channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_70fbf7ea6200a2bc27e88d6d\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0eb71f120106bfade3e32984\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps:
            - *28
            - *29
            - *24
            - *25
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*30, 1], [*31, 0], *32, *33]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745093.6027613, length: 1.0424013137817383}
              changes: *12
              calls: [{channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5f1d2357a0d00b459212a71d\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7802351c9c0b099efdab4cdc\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*34, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745094.7133784, length: 1.3705947399139404}
              changes: *12
              calls: [{channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d26f3f07cb04ee4ddb286264\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c30ab15382aef3e822be4432\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'stub: PUT /listings/1 stock=9', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
