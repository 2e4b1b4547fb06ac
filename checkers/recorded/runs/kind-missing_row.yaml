Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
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
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &12 {slot: A, statement: &1 {Sql: [[SELECT id FROM users WHERE login = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: &3 {Sql: [[INSERT INTO users (login) VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&18 [&23 {id: &6 {actor: A, label: 1174452230, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: A, label: 3308613088, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 1174452230, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &16 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &7 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "taken\n"}}
        logs: {}
        state:
          clock: {start: 1798744651.3946154, length: 5.245406627655029}
          changes: [{table: &9 {name: users, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: login, is_key: false, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: ["2", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [13810, 17887, 18748, 25814, 33165, 34391, 35623, 35731, 36977, 37777, 39513, 40535, 40709, 40837, 41537, 42361, 42629, 42943, 43679, 44397, 45451, 45967]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &21 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &36 [[&33 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &19 {actor: B, label: 3308613088, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &37 {A: *7, B: *8}
        logs: {}
        state:
          clock: {start: 1798744656.6765778, length: 5.5092079639434814}
          changes: [{table: *9, row: ["3", ann], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps:
        - *12
        - *13
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798744644.7219095, length: 6.615630149841309}
          changes: [{table: *9, row: ["1", ann], count: 1}]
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
          plan: *11
          fault: null
          steps:
          - *12
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798744665.8475857, length: 6.519339561462402}
            changes: [{table: *9, row: ["6", ann], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &20 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *12
            - *13
            - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*18, [&24 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], &25 [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&26 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &27 {A: *8, B: *8}
            logs: {}
            state:
              clock: {start: 1798744662.2455256, length: 3.527937412261963}
              changes: [{table: *9, row: ["4", ann], count: 1}, {table: *9, row: ["5", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *20
            fault: null
            steps: &28
            - *21
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: &29 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &30 [[*23, 1], [*24, 0], *25, [*26, 2]]
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798744672.4016411, length: 4.074251413345337}
              changes: [{table: *9, row: ["7", ann], count: 1}, {table: *9, row: ["8", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *20
            fault: null
            steps: *28
            events: *29
            trace: *30
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798744676.5111647, length: 4.553143739700317}
              changes: [{table: *9, row: ["10", ann], count: 1}, {table: *9, row: ["9", ann], count: 1}]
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
      - {Window: [[race, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *12
            - *31
            - *32
            - *13
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*33, 1], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798744681.1247642, length: 4.279255151748657}
              changes: [{table: *9, row: ["11", ann], count: 1}, {table: *9, row: ["12", ann], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *34
          fault: null
          steps:
          - *21
          - *22
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *37
          logs: {}
          state:
            clock: {start: 1798744698.7067776, length: 7.3702476024627686}
            changes: [{table: *9, row: ["16", ann], count: 1}]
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
          traces: [[*6, [{file: kinds.py, line: 41, function: one, is_package: false}, &39 {file: kinds.py, line: 231, function: missing_row, is_package: false}, &38 {file: kinds.py, line: 252, function: null, is_package: false}]], [*17, [&40 {file: kinds.py, line: 234, function: missing_row, is_package: false}, *38]]]
          naming_table: [[1174452230, *39], [3308613088, *40]]
        fix: {Tried: [{UniqueIndex: {table: users, columns: [login]}}, {Verified: {schedules: 2, errors: [Constraint]}}]}
  unchecked: []
  independent: []
  aborted: null
