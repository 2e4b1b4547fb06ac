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
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - &40 {slot: A, statement: &9 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &10 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 2 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: &3 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Sql: [[SELECT n FROM counters WHERE id = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[INSERT INTO orders (n) VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &30
        - &45 [{id: &15 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &16 {actor: A, label: 3825555528, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &14 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &31 [&19 {slot: A, request: POST /read_skew/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}, &18 {slot: B, request: POST /read_skew/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &20 {A: {has_succeeded: true, exit: {Code: 0}, stdout: "2", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793541.246681, length: 0.28061413764953613}
          changes:
          - &21 {table: &4 {name: counters, columns: &5 [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &22 {table: *4, row: ["1", "1"], count: 1}
          - &23 {table: *4, row: ["2", "0"], count: -1}
          - &24 {table: *4, row: ["2", "1"], count: 1}
          - {table: &25 {name: orders, columns: *5, quoted: public.orders, is_view: false}, row: ["2", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [16483, 22667, 27412, 27869, 33919, 35033, 36683, 36715, 38389, 38419, 38741, 39277, 39327, 41345, 42039, 43103, 44609, 44865, 45005, 45043, 45149, 46319]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - {slot: B, statement: *6, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &43 {Sql: [[INSERT INTO orders (n) VALUES (0), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &35
        - &37 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &39 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &36 [*18, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793541.5537026, length: 0.1681809425354004}
          changes:
          - *21
          - *22
          - *23
          - *24
          - {table: *25, row: ["3", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: *28
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793541.772433, length: 0.21478629112243652}
          changes:
          - *21
          - *22
          - *23
          - *24
          - {table: *25, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793542.6396697, length: 0.42508482933044434}
            changes:
            - *21
            - *22
            - *23
            - *24
            - {table: *25, row: ["6", "0"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *33
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *37
            - *38
            - *39
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *36
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793542.2316332, length: 0.3735799789428711}
              changes:
              - *21
              - *22
              - *23
              - *24
              - {table: *25, row: ["5", "0"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *42
            - {slot: B, statement: *6, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *45
            - *46
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *31
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793543.1524136, length: 0.4755971431732178}
              changes:
              - *21
              - *22
              - *23
              - *24
              - {table: *25, row: ["7", "0"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 6
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
