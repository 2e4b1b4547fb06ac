Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[unlike, unlike], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &35 {slot: A, statement: &2 {Sql: [[SELECT * FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, balance, views], first: ["1", "100", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &3 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: &9 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &10 {Sql: [[UPDATE accounts SET views = views - 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [id, balance, views], first: ["1", "100", "-1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [id], first: [], count: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &27
        - &40 [{id: &16 {actor: A, label: 1145699171, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: &17 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &57 [{id: &34 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &44 {actor: A, label: 773224113, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &13 {actor: B, label: 1145699171, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &14 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &28 [&20 {slot: A, request: POST /unlike, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &19 {slot: B, request: POST /unlike, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: &4 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798745434.3665776, length: 1.2101385593414307}
          changes: &22
          - table: &5
              name: accounts
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "-1"]
            count: 1
          - &45
            table: *5
            row: ["1", "100", "0"]
            count: -1
          - &46
            table:
              name: posts
              columns: [*6, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.posts
              is_view: false
            row: ["1", paid, "1"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [18070, 21973, 26176, 29839, 33793, 34187, 34743, 35641, 35885, 36041, 36193, 38365, 39061, 40547, 41297, 42397, 42721, 42911, 44353, 45913, 46031, 46569]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &32
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &42 {actor: B, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &43 {actor: B, label: 773224113, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &33 [*19, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798745435.7108974, length: 0.8537976741790771}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *21
        logs: {}
        state:
          clock: {start: 1798745429.3405392, length: 0.6729562282562256}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *21
          logs: {}
          state:
            clock: {start: 1798745437.6517732, length: 0.8169622421264648}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *21
          logs: {}
          state:
            clock: {start: 1798745438.7160661, length: 0.44588708877563477}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps: &48
            - *35
            - *36
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &55 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *38
            - *39
            events: &49 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &50
            - *40
            - *41
            - [&58 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&59 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&60 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&64 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&65 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&61 {id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&62 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745436.7302067, length: 0.8027167320251465}
              changes: &51
              - table: *5
                row: ["1", "100", "-2"]
                count: 1
              - *45
              - *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745439.218399, length: 0.4906165599822998}
              changes: *51
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *17, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *52
            - *38
            - *53
            - *54
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *56
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *40
            - *41
            - *57
            - [*58, 4]
            - [*59, 5]
            - [*60, 6]
            - [*61, 3]
            - &66 [*62, 7]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745440.5683455, length: 0.7933933734893799}
              changes: *51
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *35
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - *63
            - *56
            - *37
            - *39
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *40
            - [*58, 2]
            - [*59, 3]
            - [*60, 4]
            - [*64, 5]
            - [*65, 6]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *66
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745442.3198984, length: 0.42102646827697754}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [*17, [&68 {file: server.py, line: 205, function: unlike, is_package: false}, &67 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*34, [&69 {file: server.py, line: 206, function: unlike, is_package: false}, *67]]
          - [*44, [&70 {file: server.py, line: 207, function: unlike, is_package: false}, *67]]
          naming_table: [[2117773625, *68], [543133801, *69], [773224113, *70]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
