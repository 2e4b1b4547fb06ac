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
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &19 {slot: A, statement: &3 {Sql: [[INSERT INTO seats VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [[INSERT INTO seats VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &16 [&22 [{id: &7 {actor: A, label: 1339323300, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 1339323300, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 3572961303, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &17 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "taken\n"}}
        logs: {}
        state:
          clock: {start: 1798744415.6583922, length: 3.9293055534362793}
          changes: &18 [&23 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [13030, 16952, 27019, 28650, 32785, 34599, 34755, 36639, 37429, 38397, 38557, 38781, 39121, 39629, 39773, 40375, 40405, 41749, 41999, 45245, 45933, 46533]
          delay_queues: []
          has_unread_keys: false
      - plan: &33 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &34
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &36 [[&32 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &37 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744419.616561, length: 4.370580434799194}
          changes: &38 [&24 {table: *11, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798744410.3608284, length: 5.261618614196777}
          changes: *18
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
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744426.9674706, length: 5.388586044311523}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &25 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &26
            - *19
            - *20
            - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: &27 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &28 [*22, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &29 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744424.01361, length: 2.9222521781921387}
              changes: &30 [*23, *24]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 1
            exchanges: []
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744432.393559, length: 3.686424970626831}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 1
            exchanges: []
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744436.1121242, length: 3.372406482696533}
              changes: *30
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
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *31
            - *21
            - *20
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*32, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744439.5245442, length: 2.301193952560425}
              changes: *30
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
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: []
          endings: *37
          logs: {}
          state:
            clock: {start: 1798744458.2047079, length: 4.6349687576293945}
            changes: *38
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT (implicit)
        sources:
          was_tried: true
          traces: [[*7, &39 [&40 {file: kinds.py, line: 139, function: trigger, is_package: false}, {file: kinds.py, line: 252, function: null, is_package: false}]], [*5, *39]]
          naming_table: [&41 [1339323300, *40], *41]
        fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}
  unchecked: []
  independent: []
  aborted: null
