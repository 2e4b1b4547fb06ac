Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &32 {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [event_count], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &19 {Sql: [[INSERT INTO events VALUES ('1'), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &22 {Sql: [['INSERT INTO codes VALUES (1, 0)', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &3 {Rows: {columns: [event_count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &14 [&37 [&23 {id: &5 {actor: A, label: 2154983466, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&50 {id: &17 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: A, label: 3424516228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &4 {actor: B, label: 2154983466, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &6 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798602457.4687636, length: 2.64811635017395}
          changes: &16 [&27 {table: &8 {name: codes, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: code, is_key: false, data_type: "", is_generated: false}], quoted: public.codes, is_view: false}, row: ["1", "0"], count: 1}, &29 {table: &9 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [16461, 20143, 21610, 22508, 34415, 34583, 35479, 35675, 35745, 37453, 38629, 38725, 39577, 40017, 41147, 41437, 43411, 43465, 43941, 45049, 45795, 46579]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &18 {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &20 {Sql: [[INSERT INTO events VALUES ('2'), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &21 {Sql: [['INSERT INTO codes VALUES (2, 0)', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&54 [&49 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&55 {id: &24 {actor: B, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 3424516228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &58 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798602460.160441, length: 2.369140863418579}
          changes: &59 [&28 {table: *8, row: ["2", "0"], count: 1}, &30 {table: *9, row: ["2"], count: 1}]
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
          clock: {start: 1798602454.504166, length: 2.8855555057525635}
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
            clock: {start: 1798602465.8802335, length: 1.9688308238983154}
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
            plan: &31 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &33 {slot: A, statement: *19, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: *20, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &35 {slot: B, statement: *21, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: A, statement: *22, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - [*23, 1]
            - [&38 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &39 [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &40 [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &41 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &42 [&52 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: &43 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798602462.575651, length: 3.2514562606811523}
              changes: &44
              - *27
              - *28
              - *29
              - *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: &45
            - *32
            - &48 {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - *36
            events: &46 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &47
            - *37
            - &51 [*38, 1]
            - *39
            - *40
            - *41
            - *42
            reached: 1
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798602467.9313035, length: 2.2239949703216553}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          - plan: *31
            fault: null
            steps: *45
            events: *46
            trace: *47
            reached: 1
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798602470.1870844, length: 1.9586520195007324}
              changes: *44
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *48
            - &53 {slot: B, statement: *20, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *19, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *22, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - [*49, 1]
            - [&56 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&57 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *43
            logs: {}
            state:
              clock: {start: 1798602472.1866157, length: 1.5543463230133057}
              changes: *44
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
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *32
            - {slot: B, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: A, statement: *22, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*37, [*50, 2], *51, [*52, 3]]
            reached: 1
            exchanges: []
            endings: *15
            logs: {}
            state:
              clock: {start: 1798602473.7667933, length: 1.110119342803955}
              changes: *16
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [[SELECT event_count(), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: *21, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*54, [*55, 2], [*56, 1], [*57, 3]]
            reached: 1
            exchanges: []
            endings: *58
            logs: {}
            state:
              clock: {start: 1798602474.9068465, length: 0.7651715278625488}
              changes: *59
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: INSERT INTO events VALUES ('1'), sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
