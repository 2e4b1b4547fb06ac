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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &18 {slot: A, statement: &1 {Sql: [[SELECT sum(n) FROM counters, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [sum], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &32 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [sum], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &14
        - &22 [&35 {id: &7 {actor: A, label: 3126390090, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&50 {id: &17 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 3126390090, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &15 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "limit reached\n"}}
        logs: {}
        state:
          clock: {start: 1798744655.2515972, length: 5.848422288894653}
          changes: &16 [&26 {table: &2 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, &27 {table: *2, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [14371, 17025, 19432, 22836, 33697, 33915, 34945, 35841, 36919, 37279, 37917, 38773, 40143, 40417, 41285, 42053, 43043, 43455, 43671, 44253, 44667, 46643]
          delay_queues: []
          has_unread_keys: false
      - plan: &56 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &57
        - &31 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &20 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &58 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &59
        - &55 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &23 {actor: B, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &24 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &60 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798744661.162337, length: 6.004077196121216}
          changes: &61 [&28 {table: *2, row: ["2", "0"], count: -1}, &29 {table: *2, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: []
        endings: *15
        logs: {}
        state:
          clock: {start: 1798744649.432822, length: 5.732927322387695}
          changes: *16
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
          steps: *12
          events: *13
          trace: *14
          reached: 0
          exchanges: []
          endings: *15
          logs: {}
          state:
            clock: {start: 1798744671.4531438, length: 6.267606496810913}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *18
            - *19
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *22
            - [&36 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &37 [&52 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &38 [&53 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&39 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &40 [&54 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &41 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798744667.245216, length: 4.15546178817749}
              changes: &42
              - *26
              - *27
              - *28
              - *29
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps: &43
            - *31
            - &46 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *32, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &44 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &45
            - &49 [*35, 1]
            - &51 [*36, 0]
            - *37
            - *38
            - [*39, 2]
            - *40
            reached: 1
            exchanges: []
            endings: *41
            logs: {}
            state:
              clock: {start: 1798744677.7704031, length: 4.2443718910217285}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *30
            fault: null
            steps: *43
            events: *44
            trace: *45
            reached: 1
            exchanges: []
            endings: *41
            logs: {}
            state:
              clock: {start: 1798744682.0439203, length: 4.216659069061279}
              changes: *42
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
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *46
            - *47
            - *48
            - *33
            - *34
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *49
            - [*50, 2]
            - *51
            - [*52, 4]
            - [*53, 5]
            - [*54, 3]
            reached: 1
            exchanges: []
            endings: *41
            logs: {}
            state:
              clock: {start: 1798744686.3105285, length: 3.9360203742980957}
              changes: *42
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *33
            - *46
            - *47
            - *48
            - *34
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *55
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *41
            logs: {}
            state:
              clock: {start: 1798744690.3330142, length: 4.09583044052124}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *56
          fault: null
          steps: *57
          events: *58
          trace: *59
          reached: 0
          exchanges: []
          endings: *60
          logs: {}
          state:
            clock: {start: 1798744712.6188128, length: 5.260878086090088}
            changes: *61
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
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [*7, [&62 {file: kinds.py, line: 41, function: one, is_package: false}, &64 {file: kinds.py, line: 242, function: write_skew, is_package: false}, &63 {file: kinds.py, line: 252, function: null, is_package: false}]]
          - [*17, [*62, &65 {file: kinds.py, line: 46, function: count, is_package: false}, {file: kinds.py, line: 244, function: write_skew, is_package: false}, *63]]
          naming_table: [[3126390090, *64], [3825555528, *65]]
        fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}
  unchecked: []
  independent: []
  aborted: null
