Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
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
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &19 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES (1, false)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES (2, false)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &21 [&41 {id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [&42 {id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &17 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  taken\nCONTEXT:  PL/pgSQL function one_seat() line 3 at RAISE\n"}}
        logs: {}
        state:
          clock: {start: 1798744881.3889008, length: 1.1153433322906494}
          changes: &18 [&34 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12791, 23332, 24322, 24498, 33121, 33527, 33933, 34081, 34455, 35939, 37233, 37673, 38523, 39541, 39745, 40459, 42519, 42605, 43265, 45617, 45683, 46019]
          delay_queues: []
          has_unread_keys: false
      - plan: &60 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &61
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &62 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &63
        - &54 [&55 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&56 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &22 {actor: B, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &23 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744882.5269468, length: 0.9198112487792969}
          changes: &24 [&35 {table: *11, row: ["2", f], count: 1}]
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
          clock: {start: 1798744880.272503, length: 1.0553886890411377}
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - &28 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &29 {slot: B, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *21
            - &31 [&43 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&32 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&33 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744883.4852555, length: 0.47136616706848145}
              changes: *24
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
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744884.7395058, length: 1.3565189838409424}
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
            plan: &36 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *26
            - *20
            - *27
            - *28
            - *29
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *21
            - *30
            - *31
            - &44 [*32, 4]
            - &45 [*33, 5]
            - &46 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: &47 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744884.0013237, length: 0.5629456043243408}
              changes: &48 [*34, *35]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *36
            fault: null
            steps: &49
            - *37
            - *38
            - &52 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            events: &50 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &51
            - [*41, 1]
            - [*42, 2]
            - [*43, 0]
            - *44
            - *45
            - *46
            reached: 1
            exchanges: []
            endings: *47
            logs: {}
            state:
              clock: {start: 1798744886.1353734, length: 1.0347537994384766}
              changes: *48
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *36
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: []
            endings: *47
            logs: {}
            state:
              clock: {start: 1798744887.220681, length: 0.6905591487884521}
              changes: *48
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *37
            - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *52
            - *53
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *54
            - [&57 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&58 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&59 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744888.072444, length: 1.0966389179229736}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *20
            - *28
            - *29
            - *26
            - *27
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*55, 1]
            - [*56, 2]
            - [*57, 0]
            - [*58, 4]
            - [*59, 5]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *47
            logs: {}
            state:
              clock: {start: 1798744889.2178307, length: 0.7196385860443115}
              changes: *48
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *60
          fault: null
          steps: *61
          events: *62
          trace: *63
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744893.5454729, length: 1.3791415691375732}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
