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
        - &19 {slot: A, statement: &3 {Sql: [['INSERT INTO seats VALUES (1, false)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: &2 {Sql: [['INSERT INTO seats VALUES (2, false)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Error: {message: taken, conflict: null}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &16
        - &21 [&30 {id: &7 {actor: A, label: 2608788751, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&31 {id: &8 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 2608788751, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &17 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "ERROR:  taken\nCONTEXT:  PL/pgSQL function one_seat() line 3 at RAISE\n"}}
        logs: {}
        state:
          clock: {start: 1798744880.120433, length: 1.6883416175842285}
          changes: &18 [&35 {table: &11 {name: seats, columns: [{name: buyer, is_key: false, data_type: "", is_generated: false}, {name: is_locked, is_key: false, data_type: "", is_generated: false}], quoted: public.seats, is_view: false}, row: ["1", f], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [17850, 24099, 27391, 29797, 36409, 37571, 37883, 38737, 38917, 39923, 40149, 42209, 42337, 42429, 43217, 43219, 44315, 44483, 45291, 45541, 45645, 46411]
          delay_queues: []
          has_unread_keys: false
      - plan: &59 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &60
        - &26 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &61 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &62
        - &53 [&54 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&55 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &22 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &23 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744881.8416276, length: 1.156794548034668}
          changes: &24 [&36 {table: *11, row: ["2", f], count: 1}]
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
          clock: {start: 1798744878.902815, length: 1.1575164794921875}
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
            - &40 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *21
            - [&32 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&33 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&34 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744883.044971, length: 0.6551122665405273}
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
            clock: {start: 1798744884.6100965, length: 1.6580255031585693}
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
            plan: &37 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - &51 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - [*30, 1]
            - [*31, 2]
            - [*32, 0]
            - &43 [*33, 4]
            - &44 [*34, 5]
            - [&45 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: &46 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744883.7279315, length: 0.5803186893463135}
              changes: &47 [*35, *36]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *37
            fault: null
            steps: &48
            - *19
            - *38
            - *39
            - *20
            - *40
            - *41
            events: &49 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &50
            - *21
            - *42
            - [*32, 3]
            - *43
            - *44
            - [*45, 2]
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744886.3351507, length: 0.9990663528442383}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *37
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744887.3913846, length: 0.9925985336303711}
              changes: *47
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
            - *26
            - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *51
            - *52
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *53
            - [&56 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&57 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&58 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744888.4838781, length: 0.4705936908721924}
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
            - *40
            - *41
            - *38
            - *39
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*54, 1]
            - [*55, 2]
            - [*56, 0]
            - [*57, 4]
            - [*58, 5]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744888.990874, length: 0.6416599750518799}
              changes: *47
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
          plan: *59
          fault: null
          steps: *60
          events: *61
          trace: *62
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744893.3528106, length: 1.0915639400482178}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
