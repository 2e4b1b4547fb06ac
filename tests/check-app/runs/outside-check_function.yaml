Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &18
        - &12 {slot: A, statement: &3 {Sql: [[INSERT INTO bookings VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [[INSERT INTO bookings VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: new row for relation "bookings" violates check constraint "bookings_check", conflict: Constraint}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &20 [&23 [&28 {id: &7 {actor: A, label: 3542792126, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 3542792126, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 3572961303, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &21 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  new row for relation \"bookings\" violates check constraint \"bookings_check\"\nDETAIL:  Failing row contains (2).\n"}}
        logs: {}
        state:
          clock: {start: 1798583208.9986794, length: 0.7656223773956299}
          changes: &14 [&24 {table: &10 {name: bookings, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [14887, 15372, 22049, 26549, 33863, 34033, 34347, 34401, 36059, 36491, 37351, 37715, 38577, 38873, 38999, 39115, 39677, 40591, 41201, 42083, 42639, 43217]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &47
        - &15 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &49 [[&38 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &50 {A: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  new row for relation \"bookings\" violates check constraint \"bookings_check\"\nDETAIL:  Failing row contains (1).\n"}, B: *9}
        logs: {}
        state:
          clock: {start: 1798583209.81293, length: 0.7347402572631836}
          changes: &17 [&25 {table: *10, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &39
        - *12
        - *13
        events: &40 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &41 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &42 {A: *9}
        logs: {}
        state:
          clock: {start: 1798583210.5724928, length: 0.2907865047454834}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &43
        - *15
        - *16
        events: &44 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &45 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: &46 {B: *9}
        logs: {}
        state:
          clock: {start: 1798583210.8774545, length: 0.2412269115447998}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: []
        endings: *21
        logs: {}
        state:
          clock: {start: 1798583211.1400595, length: 0.6451284885406494}
          changes: *14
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *21
          logs: {}
          state:
            clock: {start: 1798583212.240692, length: 0.7791163921356201}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &26 {order: [A, B], pauses: [*8]}
            fault: null
            steps:
            - *12
            - *13
            - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*23, [&29 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], &30 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&31 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: &32 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798583211.8295054, length: 0.3782014846801758}
              changes: &33 [*24, *25]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *26
            fault: null
            steps: &34
            - *15
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *16
            events: &35 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &36 [[*28, 1], [*29, 0], *30, [*31, 2]]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798583213.0399816, length: 0.5696384906768799}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *26
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798583213.6395698, length: 0.4461793899536133}
              changes: *33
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6]}
            fault: null
            steps:
            - *12
            - *37
            - *22
            - *13
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [[*38, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1798583214.115874, length: 0.4109938144683838}
              changes: *33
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
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *42
          logs: {}
          state:
            clock: {start: 1798583215.1644373, length: 0.48801207542419434}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *46
          logs: {}
          state:
            clock: {start: 1798583215.679217, length: 0.49802088737487793}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *47
          events: *48
          trace: *49
          reached: 0
          exchanges: []
          endings: *50
          logs: {}
          state:
            clock: {start: 1798583216.2112615, length: 0.848869800567627}
            changes: *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
