Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: an operation changes the schema, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, links, senders], indirect: [event_count, has_room, totals], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: true}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &38 {slot: A, statement: &9 {Sql: [[INSERT INTO events VALUES ('1'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM events, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Sql: [[CREATE OR REPLACE VIEW totals AS SELECT 1 AS total, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Sql: [[INSERT INTO events VALUES ('2'), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &11 {Sql: [[CREATE OR REPLACE VIEW totals AS SELECT 2 AS total, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &41 [&32 {id: &15 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&33 {id: &16 {actor: A, label: 3183012582, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &17 {actor: A, label: 2353399483, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: B, label: 3277973745, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &13 {actor: B, label: 3183012582, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 2353399483, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &18 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798603641.1080894, length: 0.7827579975128174}
          changes: &19
          - &34 {table: &4 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: ["1"], count: 1}
          - &35 {table: *4, row: ["2"], count: 1}
          - &36 {table: &5 {name: schema, columns: [{name: object, is_key: true, data_type: "", is_generated: false}, {name: definition, is_key: false, data_type: "", is_generated: false}], quoted: "", is_view: false}, row: [view totals, " SELECT 0 AS total;"], count: -1}
          - {table: *5, row: [view totals, " SELECT 2 AS total;"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [12372, 20274, 26790, 29382, 35163, 35387, 35997, 36725, 37671, 38619, 39161, 39357, 39881, 40491, 41031, 41309, 42593, 42831, 43075, 44269, 44859, 45057]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &29 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *11, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &28
        - &51 [&59 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&52 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *18
        logs: {}
        state:
          clock: {start: 1798603642.0926793, length: 0.7536177635192871}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: []
        endings: *18
        logs: {}
        state:
          clock: {start: 1798603639.6229167, length: 0.9360198974609375}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *18
          logs: {}
          state:
            clock: {start: 1798603643.9643874, length: 0.7339518070220947}
            changes: *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *18
          logs: {}
          state:
            clock: {start: 1798603644.92942, length: 0.6840677261352539}
            changes: *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *29
            - &48 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - &53 [*32, 1]
            - &42 [*33, 2]
            - &54 [&43 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &44 [&55 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &45 [&56 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &46 [&57 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798603643.1515834, length: 0.6058690547943115}
              changes: &47
              - *34
              - *35
              - *36
              - {table: *5, row: [view totals, " SELECT 1 AS total;"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps:
            - *38
            - &58 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *41
            - *42
            - [*43, 1]
            - *44
            - *45
            - *46
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798603645.8221276, length: 0.5946288108825684}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *48
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *50
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *51
            - [*52, 2]
            - [&60 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&61 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&62 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&63 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798603646.6173565, length: 0.5457868576049805}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *48
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *53
            - *54
            - [*55, 3]
            - [*56, 4]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*57, 5]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798603647.3760393, length: 0.6782827377319336}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *38
            - *58
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *11, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - [*59, 1]
            - [*60, 0]
            - [*61, 3]
            - [*62, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*63, 5]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798603648.2626338, length: 0.641420841217041}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: CREATE OR REPLACE VIEW totals AS SELECT 1 AS total, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
