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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &15 {slot: A, statement: &1 {Sql: [[INSERT INTO orders (n) VALUES (1) RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &18 [&26 [{id: &8 {actor: A, label: 3291609493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &9 {actor: A, label: 348570803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 3291609493, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &7 {actor: B, label: 348570803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [&11 {slot: A, request: POST /latest_version, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &10 {slot: B, request: POST /latest_version, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &12 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798864409.4991596, length: 0.10747647285461426}
          changes: [{table: &4 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "0"], count: 1}, {table: *4, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14461, 21937, 23227, 24427, 33389, 33733, 34327, 34347, 34613, 35347, 36019, 36167, 36609, 38197, 39817, 39959, 41115, 42407, 42797, 42903, 42999, 44921]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &21 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &24 [&30 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798864409.6263137, length: 0.06863021850585938}
          changes: [{table: *4, row: ["5", "0"], count: 1}, {table: *4, row: ["6", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - *15
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *12
        logs: {}
        state:
          clock: {start: 1798864409.7126534, length: 0.11317563056945801}
          changes: [{table: *4, row: ["7", "0"], count: 1}, {table: *4, row: ["8", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps:
          - *21
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *12
          logs: {}
          state:
            clock: {start: 1798864410.030167, length: 0.10428285598754883}
            changes: [{table: *4, row: ["11", "0"], count: 1}, {table: *4, row: ["12", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *15
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *12
          logs: {}
          state:
            clock: {start: 1798864410.8213856, length: 0.07416415214538574}
            changes: [{table: *4, row: ["13", "0"], count: 1}, {table: *4, row: ["14", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *15
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &28 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &29 [*26, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798864409.906777, length: 0.11156153678894043}
              changes: [{table: *4, row: ["10", "0"], count: 1}, {table: *4, row: ["9", "0"], count: 1}]
              calls: []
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
            - *15
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *28
            trace: *29
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798864410.908773, length: 0.07538223266601562}
              changes: [{table: *4, row: ["15", "0"], count: 1}, {table: *4, row: ["16", "0"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *21
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 0 WHERE n = 1 AND id <> 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*30, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *25
            endings: *12
            logs: {}
            state:
              clock: {start: 1798864411.0034177, length: 0.0754852294921875}
              changes: [{table: *4, row: ["17", "0"], count: 1}, {table: *4, row: ["18", "0"], count: 1}]
              calls: []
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE orders SET n = 0 WHERE n = 1 AND id <> 3
        sources:
          was_tried: true
          traces: [[*8, [&31 {file: rows.py, line: 38, function: sql, is_package: false}, &32 {file: rows.py, line: 305, function: latest_version, is_package: false}]], [*9, [*31, &33 {file: rows.py, line: 306, function: latest_version, is_package: false}]]]
          naming_table: [[3291609493, *32], [348570803, *33]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
