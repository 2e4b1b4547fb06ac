Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, jobs, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], jobs: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[seat, seat], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &20 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES ($1, false)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES ($1, false)', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &22 [{id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &28 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &17 [&37 {slot: A, request: POST /seat, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /seat, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798744922.9722097, length: 0.3147459030151367}
          changes: &19 [&38 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [17539, 21839, 24247, 28547, 33327, 34043, 34947, 35513, 39189, 39303, 40223, 40243, 41619, 42373, 43309, 43647, 43651, 43835, 45329, 45637, 45699, 46409]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &48
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &50
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &23 {actor: B, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &51 [&25 {slot: B, request: POST /seat, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &24 {slot: A, request: POST /seat, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744923.331815, length: 0.22856616973876953}
          changes: &27 [&39 {table: *11, row: ["2", f], count: 1}]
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
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1798744918.5973153, length: 0.3070695400238037}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *20
            - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - &31 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *22
            - [&34 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&35 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&36 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*24, *25]
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744923.645144, length: 0.23145651817321777}
              changes: *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798744924.2754402, length: 0.21878862380981445}
            changes: *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps: &41
            - *20
            - *29
            - *30
            - *21
            - *31
            - *32
            events: &42 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &43
            - *22
            - *33
            - [*34, 3]
            - [*35, 4]
            - [*36, 5]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &44 [*37, *25]
            endings: &45 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744923.9296296, length: 0.27913355827331543}
              changes: &46 [*38, *39]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs: {}
            state:
              clock: {start: 1798744924.5136802, length: 0.26102304458618164}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *45
            logs: {}
            state:
              clock: {start: 1798744924.8237214, length: 0.3248777389526367}
              changes: *46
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
      - {Window: [[race, 2], {opener: *8, unaffected: []}]}
      - Reference:
          plan: *47
          fault: null
          steps: *48
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744931.5717387, length: 0.2953953742980957}
            changes: *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [[*8, [{file: server.py, line: 76, function: seat, is_package: false}, {file: server.py, line: 109, function: do_POST, is_package: false}]]], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
