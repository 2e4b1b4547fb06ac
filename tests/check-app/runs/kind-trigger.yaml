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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &19
        - &13 {slot: A, statement: &3 {Sql: [[INSERT INTO seats VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [[INSERT INTO seats VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&29 [&24 {id: &7 {actor: A, label: 1339323300, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 1339323300, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 3572961303, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &22 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "taken\n"}}
        logs: {}
        state:
          clock: {start: 1798582634.9168324, length: 2.4927055835723877}
          changes: &15 [&25 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12920, 15838, 16378, 17946, 33005, 33323, 33677, 33897, 34357, 37049, 37093, 38049, 38057, 38723, 39653, 40133, 40687, 40933, 42825, 43529, 44387, 45279]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &48
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &50 [&39 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &51 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798582637.420063, length: 2.570769786834717}
          changes: &18 [&26 {table: *11, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &40
        - *13
        - *14
        events: &41 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &42 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &43 {A: *10}
        logs: {}
        state:
          clock: {start: 1798582640.0496776, length: 1.6629745960235596}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &44
        - *16
        - *17
        events: &45 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &46 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &47 {B: *10}
        logs: {}
        state:
          clock: {start: 1798582641.7293878, length: 1.6381762027740479}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: []
        endings: *22
        logs: {}
        state:
          clock: {start: 1798582643.3819592, length: 2.3612375259399414}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *22
          logs: {}
          state:
            clock: {start: 1798582647.5974681, length: 2.5069406032562256}
            changes: *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*8]}
            fault: null
            steps: &35
            - *16
            - &38 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - *17
            events: &36 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &37 [[*24, 1], [&30 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0], &31 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&32 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: &33 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798582645.7610612, length: 1.8247551918029785}
              changes: &34 [*25, *26]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps:
            - *13
            - *14
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*29, [*30, 2], *31, [*32, 1]]
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582650.1202095, length: 1.4935152530670166}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *27
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582651.6204524, length: 1.7081847190856934}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6]}
            fault: null
            steps:
            - *16
            - *17
            - *38
            - *23
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*39, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582653.3389308, length: 1.4745187759399414}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: []
          endings: *43
          logs: {}
          state:
            clock: {start: 1798582656.564917, length: 1.2742767333984375}
            changes: *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *44
          events: *45
          trace: *46
          reached: 0
          exchanges: []
          endings: *47
          logs: {}
          state:
            clock: {start: 1798582657.858625, length: 0.6924324035644531}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *48
          events: *49
          trace: *50
          reached: 0
          exchanges: []
          endings: *51
          logs: {}
          state:
            clock: {start: 1798582658.5567007, length: 2.192943572998047}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [[{actor: A, label: 1339323300, occurrence: 0}, [&52 {file: kinds.py, line: 139, function: trigger, is_package: false}, {file: kinds.py, line: 252, function: null, is_package: false}]]], naming_table: [[1339323300, *52]]}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
