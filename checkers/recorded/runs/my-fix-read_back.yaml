Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &36 {slot: A, statement: &2 {Sql: [[UPDATE counters SET n = (n + 1) WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [n], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &11 {Sql: [[INSERT INTO orders (n) VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &27
        - &29 [{id: &15 {actor: A, label: 52490809, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: &16 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: B, label: 52490809, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &13 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [&19 {slot: A, request: POST /read_back, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &18 {slot: B, request: POST /read_back, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &20 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793749.7960865, length: 0.27400755882263184}
          changes:
          - &21 {table: &5 {name: counters, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, &6 {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`counters`", is_view: false}, row: ["1", "0"], count: -1}
          - &22 {table: *5, row: ["1", "2"], count: 1}
          - {table: &7 {name: orders, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, *6], quoted: "`locklab`.`orders`", is_view: false}, row: ["3", "1"], count: 1}
          - {table: *7, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [16897, 18927, 22941, 27112, 32917, 33097, 33313, 33813, 34373, 36105, 38013, 38201, 38275, 42211, 43377, 43535, 43681, 43683, 44819, 45199, 45947, 46685]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - &50 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &34
        - &48 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &35 [*18, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793750.1402688, length: 0.23425745964050293}
          changes:
          - *21
          - *22
          - {table: *7, row: ["5", "1"], count: 1}
          - {table: *7, row: ["6", "2"], count: 1}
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
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793750.4410882, length: 0.21678924560546875}
          changes:
          - *21
          - *22
          - {table: *7, row: ["7", "1"], count: 1}
          - {table: *7, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: *25
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *29
            - *30
            - [&40 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&41 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&42 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&43 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793751.000263, length: 0.43193626403808594}
              changes:
              - *21
              - *22
              - {table: *7, row: ["10", "1"], count: 1}
              - {table: *7, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793752.1340246, length: 0.46728992462158203}
            changes:
            - *21
            - *22
            - {table: *7, row: ["13", "1"], count: 1}
            - {table: *7, row: ["14", "2"], count: 1}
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
          endings: *20
          logs: {}
          state:
            clock: {start: 1798793752.794634, length: 0.4376387596130371}
            changes:
            - *21
            - *22
            - {table: *7, row: ["15", "1"], count: 1}
            - {table: *7, row: ["16", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &44 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: &45
            - *36
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - *39
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &47
            - *29
            - [*40, 2]
            - [*41, 3]
            - [*42, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*43, 5]
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793751.5489354, length: 0.4635188579559326}
              changes:
              - *21
              - *22
              - {table: *7, row: ["11", "2"], count: 1}
              - {table: *7, row: ["12", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *44
            fault: null
            steps: *45
            events: *46
            trace: *47
            reached: 1
            exchanges: *28
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793753.3899088, length: 0.4503214359283447}
              changes:
              - *21
              - *22
              - {table: *7, row: ["17", "2"], count: 1}
              - {table: *7, row: ["18", "2"], count: 1}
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
      - {Window: [[race, 2], {opener: *15, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *48
            - *49
            - [&54 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&56 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&57 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *35
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793753.9622173, length: 0.5754034519195557}
              changes:
              - *21
              - *22
              - {table: *7, row: ["19", "2"], count: 1}
              - {table: *7, row: ["20", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
            - *50
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *52
            - *53
            - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *48
            - [*54, 2]
            - [*55, 3]
            - [*56, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*57, 5]
            reached: 1
            exchanges: *35
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793754.652841, length: 0.45763468742370605}
              changes:
              - *21
              - *22
              - {table: *7, row: ["21", "2"], count: 1}
              - {table: *7, row: ["22", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 2
      - window_end: SELECT n FROM counters WHERE id = 1
        sources:
          was_tried: true
          traces: [[*15, [&58 {file: rows.py, line: 194, function: read_back, is_package: false}]], [*16, [&59 {file: rows.py, line: 195, function: read_back, is_package: false}]]]
          naming_table: [[52490809, *58], [1487150052, *59]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
