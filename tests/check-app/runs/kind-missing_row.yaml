Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &11 {slot: A, statement: &1 {Sql: [[SELECT id FROM users WHERE login = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: A, statement: &3 {Sql: [[INSERT INTO users (login) VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &18 [&22 [&20 {id: &6 {actor: A, label: 1174452230, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &13 {actor: A, label: 3308613088, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 1174452230, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &19 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &7 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "taken\n"}}
        logs: {}
        state:
          clock: {start: 1798582239.9017127, length: 4.767287254333496}
          changes: [{table: &9 {name: users, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: login, is_key: false, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: ["2", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [22082, 23357, 23439, 25757, 34197, 37735, 38711, 38735, 39395, 40791, 41231, 41317, 41897, 42007, 42469, 44119, 44463, 44757, 45103, 45209, 46057, 46577]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &14 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &39 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &16 {actor: B, label: 3308613088, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &40 {A: *7, B: *8}
        logs: {}
        state:
          clock: {start: 1798582244.7001424, length: 4.222745656967163}
          changes: [{table: *9, row: ["3", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &30
        - *11
        - *12
        events: &31 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &32 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &33 {A: *8}
        logs: {}
        state:
          clock: {start: 1798582248.9404774, length: 2.368981122970581}
          changes: [{table: *9, row: ["4", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &34
        - *14
        - *15
        events: &35 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &36 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &37 {B: *8}
        logs: {}
        state:
          clock: {start: 1798582251.3708723, length: 2.334388256072998}
          changes: [{table: *9, row: ["5", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *11
        - *12
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798582253.7599049, length: 5.075439691543579}
          changes: [{table: *9, row: ["6", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *11
          - *12
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798582262.7569265, length: 2.9991588592529297}
            changes: [{table: *9, row: ["9", ann], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &21 {order: [A, B], pauses: [*13]}
            fault: null
            steps: &27
            - *14
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            events: &28 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &29 [[*20, 1], [&23 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0], &24 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&25 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &26 {A: *8, B: *8}
            logs: {}
            state:
              clock: {start: 1798582258.8996863, length: 3.8359997272491455}
              changes: [{table: *9, row: ["7", ann], count: 1}, {table: *9, row: ["8", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *21
            fault: null
            steps:
            - *11
            - *12
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*22, [*23, 2], *24, [*25, 1]]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798582265.7853472, length: 2.5384225845336914}
              changes: [{table: *9, row: ["10", ann], count: 1}, {table: *9, row: ["11", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *21
            fault: null
            steps: *27
            events: *28
            trace: *29
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798582268.3758914, length: 3.0471599102020264}
              changes: [{table: *9, row: ["12", ann], count: 1}, {table: *9, row: ["13", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582278.513154, length: 1.7771944999694824}
            changes: [{table: *9, row: ["16", ann], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *37
          logs: {}
          state:
            clock: {start: 1798582280.3090773, length: 1.8525567054748535}
            changes: [{table: *9, row: ["17", ann], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *38
          trace: *39
          reached: 0
          exchanges: []
          endings: *40
          logs: {}
          state:
            clock: {start: 1798582282.1820683, length: 3.4746196269989014}
            changes: [{table: *9, row: ["18", ann], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: INSERT INTO users (login) VALUES ('ann')
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1174452230, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &42 {file: kinds.py, line: 231, function: missing_row, is_package: false}, &41 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: A, label: 3308613088, occurrence: 0}, [&43 {file: kinds.py, line: 234, function: missing_row, is_package: false}, *41]]]
          naming_table: [[1174452230, *42], [3308613088, *43]]
        fix: {Tried: [{UniqueIndex: {table: users, columns: [login]}}, {Verified: {schedules: 1, errors: [Constraint]}}]}
  unchecked: []
  aborted: null
