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
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: &1 {Sql: [['SELECT greatest(ends, now()) + interval ''30 days'' FROM plans WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:00.432279+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:00.432279+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:00.432279+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:00.432279+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &14 [[&18 {id: &7 {actor: A, label: 3830615899, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&19 {id: &8 {actor: A, label: 1046957690, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&20 {id: &5 {actor: B, label: 3830615899, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &21 [{id: &6 {actor: B, label: 1046957690, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &9 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744318.370225, length: 5.034193992614746}
          changes:
          - &10
            table: &4 {name: plans, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ends, is_key: false, data_type: "", is_generated: false}, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.plans, is_view: false}
            row: ["1", "2026-12-31 19:11:51.338318+00", "{\"credits\": 0}"]
            count: -1
          - table: *4
            row: ["1", "2027-03-01 19:12:00.432279+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [15974, 16484, 16942, 19865, 32975, 33317, 35105, 35463, 35681, 37335, 37679, 38623, 39195, 39319, 40487, 41309, 42851, 42873, 43053, 43201, 43559, 45323]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:05.242462+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:05.242462+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:05.242462+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:05.242462+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &17 [[&24 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&25 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], &27 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744323.4553475, length: 5.348435878753662}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-03-01 19:12:05.242462+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps:
        - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:11:54.784836+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:11:54.784836+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:11:54.784836+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:11:54.784836+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744312.2087142, length: 6.120975017547607}
          changes:
          - *10
          - table: *4
            row: ["1", "2027-03-01 19:11:54.784836+00", "{\"credits\": 0}"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:19.470232+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:19.470232+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:19.470232+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:19.470232+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744336.78175, length: 6.350355863571167}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:19.470232+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:26.08216+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:26.08216+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:26.08216+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:26.08216+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *13
          trace: *14
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744343.2569509, length: 6.697592735290527}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:26.08216+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:32.804543+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:32.804543+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:32.804543+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:32.804543+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744350.012275, length: 6.878966331481934}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:32.804543+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:39.775364+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:39.775364+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:39.775364+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:39.775364+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &22 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: &23 [&28 [*18, 1], [*19, 2], [*20, 0], *21]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744356.9554996, length: 4.123964071273804}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:39.775364+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:44.148722+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:44.148722+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:44.148722+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:44.148722+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *13
          trace: *14
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744361.1563747, length: 8.330843448638916}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:44.148722+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:53.331034+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:53.331034+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:53.331034+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:53.331034+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744369.5453644, length: 5.020028352737427}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:53.331034+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-03-01 19:12:57.350877+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:57.350877+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:57.350877+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-03-01 19:12:57.350877+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Ended: A}]
          trace: [&32 [*24, 1], [*25, 2], [*26, 0], *27]
          reached: 0
          exchanges: []
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744374.62287, length: 3.962529182434082}
            changes:
            - *10
            - table: *4
              row: ["1", "2027-03-01 19:12:57.350877+00", "{\"credits\": 0}"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:15.493132+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:12:15.478636+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:15.478636+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:12:15.493132+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &30 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &31 [*28, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744332.055574, length: 4.663243532180786}
              changes:
              - *10
              - table: *4
                row: ["1", "2027-01-30 19:12:15.478636+00", "{\"credits\": 0}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:13:01.648436+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:13:01.639261+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:13:01.639261+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:13:01.648436+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744378.636931, length: 4.299798011779785}
              changes:
              - *10
              - table: *4
                row: ["1", "2027-01-30 19:13:01.639261+00", "{\"credits\": 0}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:13:05.996793+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: ["?column?"], first: ["'2027-01-30 19:13:05.974769+00'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:13:05.974769+00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE plans SET ends = $1 WHERE id = 1, ["'2027-01-30 19:13:05.996793+00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*32, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744383.0195334, length: 4.184312343597412}
              changes:
              - *10
              - table: *4
                row: ["1", "2027-01-30 19:13:05.974769+00", "{\"credits\": 0}"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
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
      - window_end: UPDATE plans SET ends = '2027-01-30 19:12:00.432279+00' WHERE id = 1
        sources:
          was_tried: true
          traces: [[*7, [{file: kinds.py, line: 41, function: one, is_package: false}, &34 {file: kinds.py, line: 62, function: lost_extension, is_package: false}, &33 {file: kinds.py, line: 252, function: null, is_package: false}]], [*8, [&35 {file: kinds.py, line: 63, function: lost_extension, is_package: false}, *33]]]
          naming_table: [[3830615899, *34], [1046957690, *35]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
