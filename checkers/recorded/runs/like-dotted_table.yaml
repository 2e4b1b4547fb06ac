Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &28 {slot: A, statement: &1 {Sql: [[SELECT stock FROM "shop.items" WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["50"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &6 {Sql: [[UPDATE "shop.items" SET stock = 49 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["49"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE "shop.items" SET stock = 48 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&30 [{id: &11 {actor: A, label: 218028501, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 1557099568, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 218028501, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 1557099568, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /dotted_table, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &13 {slot: B, request: POST /dotted_table, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &15 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142237.2144845, length: 0.6746320724487305}
          changes: &16 [{table: &4 {name: shop.items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public."shop.items", is_view: false}, row: ["1", "48"], count: 1}, &31 {table: *4, row: ["1", "50"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [17027, 17367, 17975, 28681, 35957, 36217, 37101, 37513, 39047, 39179, 39537, 39919, 41751, 42447, 42585, 42681, 42793, 43025, 43101, 45581, 45637, 46209]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &26 [&39 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1799142238.0032196, length: 0.7070162296295166}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *15
        logs: {}
        state:
          clock: {start: 1799142238.7705278, length: 0.7961912155151367}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *15
          logs: {}
          state:
            clock: {start: 1799142240.6781785, length: 1.104964256286621}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *15
          logs: {}
          state:
            clock: {start: 1799142241.9381263, length: 0.9437034130096436}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &32 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &33
            - *28
            - *29
            - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &34 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &35 [*30, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1799142239.895967, length: 0.681405782699585}
              changes: &36 [{table: *4, row: ["1", "49"], count: 1}, *31]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1799142243.0624232, length: 0.8512716293334961}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*39, [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *15
            logs: {}
            state:
              clock: {start: 1799142244.0701334, length: 0.6440334320068359}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE shop.items SET stock = 49 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*11, [&40 {file: server.py, line: 35, function: sql, is_package: false}, &41 {file: server.py, line: 51, function: dotted_table, is_package: false}]], [*12, [*40, &42 {file: server.py, line: 52, function: dotted_table, is_package: false}]]]
          naming_table: [[218028501, *41], [1557099568, *42]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
