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
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &24 {slot: A, statement: &1 {Sql: [[SELECT value FROM meta WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [value], first: ["'open'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &5 {Call: {name: email, text: 'email to ann@example.com: Receipt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Sql: [[UPDATE meta SET value = 'sent' WHERE name = 'state', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [value], first: ["'sent'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &18 [&28 [{id: &10 {actor: A, label: 1203889119, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &29 [{id: &38 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &23 {actor: A, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &9 {actor: B, label: 1203889119, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798744408.3526504, length: 5.932851076126099}
          changes: &12 [{table: &3 {name: meta, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.meta, is_view: false}, row: [state, open], count: -1}, {table: *3, row: [state, sent], count: 1}]
          calls: &13 [&32 {channel: Email, name: email, content: {to: ann@example.com, subject: Receipt, body: Thank you}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [18551, 24303, 26006, 29924, 32809, 33299, 34823, 36629, 36723, 36925, 37295, 37607, 39021, 39375, 39591, 41969, 42039, 42089, 42875, 43235, 43459, 44211]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &22 [&47 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &48 [{id: &30 {actor: B, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &31 {actor: B, label: 3541808462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798744414.3149877, length: 4.4681477546691895}
          changes: *12
          calls: *13
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798744402.230257, length: 6.050394535064697}
          changes: *12
          calls: *13
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744423.8342702, length: 4.660906553268433}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798744428.5567713, length: 5.70206093788147}
            changes: *12
            calls: *13
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps: &34
            - *24
            - *25
            - *26
            - &39 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - &40 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &35 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &36
            - *28
            - *29
            - [&41 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&42 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&43 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&44 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744420.7989902, length: 3.001638650894165}
              changes: *12
              calls: &37 [*32, *32]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744434.284346, length: 4.032351970672607}
              changes: *12
              calls: *37
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *25
            - *39
            - *27
            - *40
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *28
            - [*41, 2]
            - [*42, 3]
            - [*43, 4]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*44, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744441.432719, length: 2.9904890060424805}
              changes: *12
              calls: *37
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31], swaps_workers: false}
            fault: null
            steps:
            - *45
            - *27
            - *46
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *47
            - *48
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798744444.4802356, length: 4.126635313034058}
              changes: *12
              calls: *37
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE meta SET value = 'sent' WHERE name = 'state'
        sources:
          was_tried: true
          traces: [[*10, [{file: kinds.py, line: 41, function: one, is_package: false}, &50 {file: kinds.py, line: 125, function: double_mail, is_package: false}, &49 {file: kinds.py, line: 252, function: null, is_package: false}]], [*38, [{file: kinds.py, line: 127, function: double_mail, is_package: false}, *49]]]
          naming_table: [[1203889119, *50]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
