Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - {slot: A, statement: &1 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &7 {Call: {name: PUT /payments, text: 'stub: PUT /payments count=1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Call: {name: PUT /payments, text: 'stub: PUT /payments count=2'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &27 [{id: &13 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: &14 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &29 [{id: &15 {actor: A, label: 3407723046, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 3407723046, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &26 [&18 {slot: A, request: POST /overtaken_call/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &17 {slot: B, request: POST /overtaken_call/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &19 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798793573.4067943, length: 0.6270875930786133}
          changes: &20 [{table: &6 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *6, row: ["1", "2"], count: 1}]
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_230d377c71df66107bc92896\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3ad63549d5ab47b9a54dd0cf\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [13725, 22560, 28643, 28844, 34715, 35013, 35573, 35645, 35769, 38839, 39439, 39595, 39899, 40209, 40935, 41361, 41611, 43029, 43919, 43957, 46209, 46675]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &31 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &34 [*17, *18]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798793574.0861895, length: 0.7060761451721191}
          changes: *20
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7468b51f6f9ee0f8e942e113\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_797c54ea1f2526b9d09c1b3e\"}"]}]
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
        exchanges: *26
        endings: *19
        logs: {}
        state:
          clock: {start: 1798793574.85172, length: 0.91267991065979}
          changes: *20
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4b6f958d5c0857d33d3f44b8\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_67b12f89464b7a84d3308e94\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: *23
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *27
            - *28
            - *29
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *26
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793575.9707406, length: 0.852893590927124}
              changes: *20
              calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_bba30efdde5039b27eadd446\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6e23301892aa0cc9ffa93032\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *30
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *31
            - *32
            - *33
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *34
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793578.8137062, length: 0.7951092720031738}
              changes: *20
              calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_701f686faa3d65361c9f1f77\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ff0baf99570164c47274e72b\"}"]}]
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
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
