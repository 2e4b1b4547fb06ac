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
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &34 {slot: A, statement: &8 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &9 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 2 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &5 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Sql: [[SELECT n FROM counters WHERE id = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[INSERT INTO orders (n) VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &27
        - &37 [{id: &13 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &14 {actor: A, label: 3825555528, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &10 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: &11 {actor: B, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &28 [&16 {slot: A, request: POST /read_skew, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}, &15 {slot: B, request: POST /read_skew, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &17 {A: {has_succeeded: true, exit: {Code: 0}, stdout: "2", stderr: ""}, B: {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798793534.4048755, length: 0.32788538932800293}
          changes:
          - &18 {table: &3 {name: counters, columns: &4 [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &19 {table: *3, row: ["1", "1"], count: 1}
          - &20 {table: *3, row: ["2", "0"], count: -1}
          - &21 {table: *3, row: ["2", "1"], count: 1}
          - {table: &22 {name: orders, columns: *4, quoted: public.orders, is_view: false}, row: ["2", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [12633, 17103, 28217, 28919, 33383, 34819, 35693, 36327, 37003, 39219, 39283, 39571, 40867, 41091, 41639, 41739, 42915, 43683, 44453, 44505, 46117, 46535]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[INSERT INTO orders (n) VALUES (0), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &32
        - &46 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &33 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798793534.8080335, length: 0.37097811698913574}
          changes:
          - *18
          - *19
          - *20
          - *21
          - {table: *22, row: ["3", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *17
        logs: {}
        state:
          clock: {start: 1798793535.258102, length: 0.3341023921966553}
          changes:
          - *18
          - *19
          - *20
          - *21
          - {table: *22, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *17
          logs: {}
          state:
            clock: {start: 1798793536.3207166, length: 0.2866241931915283}
            changes:
            - *18
            - *19
            - *20
            - *21
            - {table: *22, row: ["6", "0"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798793536.6376204, length: 0.44495415687561035}
            changes:
            - *18
            - *19
            - *20
            - *21
            - {table: *22, row: ["7", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &38 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &39
            - *34
            - *35
            - *36
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &45 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &40 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &41
            - *37
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793535.8453555, length: 0.4351084232330322}
              changes:
              - *18
              - *19
              - *20
              - *21
              - {table: *22, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *38
            fault: null
            steps: *39
            events: *40
            trace: *41
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793537.1554563, length: 0.27034974098205566}
              changes:
              - *18
              - *19
              - *20
              - *21
              - {table: *22, row: ["8", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *42
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *46
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *33
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793537.4812236, length: 0.30069684982299805}
              changes:
              - *18
              - *19
              - *20
              - *21
              - {table: *22, row: ["9", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
      - window_end: UPDATE counters SET n = n + 1 WHERE id = 2 RETURNING n
        sources:
          was_tried: true
          traces:
          - [*13, [&48 {file: rows.py, line: 93, function: increment, is_package: false}, {file: rows.py, line: 232, function: read_skew, is_package: false}]]
          - [*10, &47 [&49 {file: rows.py, line: 233, function: null, is_package: false}, &50 {file: rows.py, line: 233, function: read_skew, is_package: false}]]
          - [*11, *47]
          naming_table: [[3825555528, *48], &51 [1487150052, *49], &52 [1487150052, *50], *51, *52]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
