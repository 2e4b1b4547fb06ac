Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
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
  - operations: [[view, view], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &28 {slot: A, statement: &1 {Sql: [[SELECT views FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [views], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &6 {Sql: [[UPDATE accounts SET views = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [views], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[UPDATE accounts SET views = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&30 [{id: &11 {actor: A, label: 3675079311, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &170 [{id: &12 {actor: A, label: 286130282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 3675079311, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 286130282, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /view, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &13 {slot: B, request: POST /view, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &15 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798676672.0112596, length: 0.07422924041748047}
          changes: &16
          - &31
            table: &4
              name: accounts
              columns: [&84 {name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "0"]
            count: -1
          - table: *4
            row: ["1", "100", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [13481, 17636, 23599, 28994, 33665, 33819, 34667, 36019, 37047, 37455, 38985, 38991, 40067, 40189, 40853, 41027, 43217, 43791, 43851, 45009, 45367, 46023]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &26 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&179 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&180 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676672.0945911, length: 0.08301186561584473}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676667.906955, length: 0.07963323593139648}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *15
          logs: {}
          state:
            clock: {start: 1798676672.273718, length: 0.07879185676574707}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *15
          logs: {}
          state:
            clock: {start: 1798676672.3668985, length: 0.07309651374816895}
            changes: *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &32 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &33
            - *28
            - *29
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &34 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &35 [*30, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &185 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676672.191182, length: 0.07162666320800781}
              changes: &36
              - *31
              - table: *4
                row: ["1", "100", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676672.4513142, length: 0.06188321113586426}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE accounts SET views = 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*11, [&78 {file: server.py, line: 44, function: one, is_package: false}, &38 {file: server.py, line: 64, function: view, is_package: false}, &37 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*12, [&39 {file: server.py, line: 65, function: view, is_package: false}, *37]]]
          naming_table: [[3675079311, *38], [286130282, *39]]
        fix: Untried
  - operations: [[withdraw, withdraw], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &54
        - &62 {slot: A, statement: &40 {Sql: [[SELECT balance FROM accounts WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &41 {Rows: {columns: [balance], first: ["100"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: &42 {Sql: [[UPDATE accounts SET balance = $1 WHERE id = 1, ["70"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &43 {Rows: {columns: [balance], first: ["70"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &44 {Sql: [[UPDATE accounts SET balance = $1 WHERE id = 1, ["40"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &56
        - &66 [{id: &48 {actor: A, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &74 [{id: &49 {actor: A, label: 783208460, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &82 [{id: &50 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&171 {id: &45 {actor: B, label: 808591729, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&172 {id: &46 {actor: B, label: 783208460, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&83 {id: &47 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &57 [&52 {slot: A, request: POST /withdraw, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &51 {slot: B, request: POST /withdraw, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676676.6139772, length: 0.06856179237365723}
          changes: &53
          - *31
          - table: *4
            row: ["1", "40", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &58
        - &174 {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *41, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &175 {slot: B, statement: *42, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &60
        - &177 [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &178 [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &90 [{id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *48, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *49, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&92 {id: *50, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &61 [*51, *52]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676676.6913252, length: 0.06604790687561035}
          changes: *53
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *54
        events: *55
        trace: *56
        reached: 0
        exchanges: *57
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676672.524066, length: 0.07328534126281738}
          changes: *53
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *58
          events: *59
          trace: *60
          reached: 0
          exchanges: *61
          endings: *15
          logs: {}
          state:
            clock: {start: 1798676676.843061, length: 0.06633758544921875}
            changes: *53
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *54
          events: *55
          trace: *56
          reached: 0
          exchanges: *57
          endings: *15
          logs: {}
          state:
            clock: {start: 1798676676.919838, length: 0.06971168518066406}
            changes: *53
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &67 {order: [A, B], pauses: [*49], swaps_workers: false}
            fault: null
            steps: &68
            - *62
            - *63
            - &72 {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - *65
            events: &69 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &70
            - *66
            - &183 [&75 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &184 [&76 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &112 [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&77 {id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *57
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676676.7673862, length: 0.06583023071289062}
              changes: &71
              - *31
              - table: *4
                row: ["1", "70", "0"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *67
            fault: null
            steps: *68
            events: *69
            trace: *70
            reached: 1
            exchanges: *57
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676676.9982235, length: 0.07318401336669922}
              changes: *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &125 {order: [A, B], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *62
            - *63
            - *65
            - *72
            - *73
            - *64
            events: &128 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *66
            - *74
            - [*75, 3]
            - [*76, 4]
            - &132 [*77, 2]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *57
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676677.0810812, length: 0.07862019538879395}
              changes: *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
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
          traces: [[*48, [*78, &79 {file: server.py, line: 70, function: withdraw, is_package: false}, *37]], [*49, [&80 {file: server.py, line: 71, function: withdraw, is_package: false}, *37]]]
          naming_table: [[808591729, *79], [783208460, *80]]
        fix: {Tried: [{ForUpdate: 808591729}, {Verified: {schedules: 2, errors: []}}]}
  - operations: [[find_or_create, find_or_create], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *18
        fault: null
        steps:
        - &96 {slot: A, statement: &81 {Sql: [[SELECT id FROM tags WHERE name = 'sql', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &85 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &97 {slot: A, statement: &86 {Sql: [[INSERT INTO tags (name) VALUES ('sql'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *65
        - {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *64
        events: &98 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &99
        - &111 [{id: &91 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &129 [{id: &110 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *82
        - [{id: &89 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &173 [*83, 4]
        reached: 0
        exchanges: &100 [&94 {slot: A, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &93 {slot: B, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676681.3797424, length: 0.07371187210083008}
          changes: [{table: &95 {name: tags, columns: [*84, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - &101 {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *85, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &102 {slot: B, statement: *86, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *87
        - {slot: A, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *88
        events: &176 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *89, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &103 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *90
        - [{id: *91, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [*92, 4]
        reached: 0
        exchanges: [*93, *94]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676681.4622183, length: 0.06723713874816895}
          changes: [{table: *95, row: ["3", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps:
        - *96
        - *97
        - *65
        - {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &145 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *64
        events: *98
        trace: *99
        reached: 0
        exchanges: *100
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676677.2937381, length: 0.06751513481140137}
          changes: [{table: *95, row: ["1", sql], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &104 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &105
          - *101
          - *102
          - *87
          events: &106 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &107 [[{id: *89, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *103, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *47, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &108 [*93]
          endings: &109 {B: *3}
          logs: {}
          state:
            clock: {start: 1798676681.7624748, length: 0.03649306297302246}
            changes: [{table: *95, row: ["6", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *104
          fault: null
          steps: *105
          events: *106
          trace: *107
          reached: 0
          exchanges: *108
          endings: *109
          logs: {}
          state:
            clock: {start: 1798676681.8078134, length: 0.03755664825439453}
            changes: [{table: *95, row: ["7", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &113 {order: [A, B], pauses: [*110], swaps_workers: false}
            fault: null
            steps: &114
            - *96
            - {slot: A, statement: *86, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &127 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &126 {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *86, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *69
            trace: &115
            - *111
            - &136 [&130 {id: *89, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &140 [&131 {id: *103, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *112
            - [{id: *110, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &142 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &116 [{slot: A, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *93]
            endings: &117 {A: &133 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs: &118
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 00:24:41] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798676681.540562, length: 0.2143557071685791}
              changes: [{table: *95, row: ["4", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *113
            fault: null
            steps: *114
            events: *69
            trace: *115
            reached: 1
            exchanges: *116
            endings: *117
            logs: *118
            state:
              clock: {start: 1798676681.8565671, length: 0.2241048812866211}
              changes: [{table: *95, row: ["8", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &119 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &120
          - *96
          - *97
          - *65
          events: &121 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &122 [[{id: *91, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *110, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *50, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &123 [*94]
          endings: &124 {A: *3}
          logs: {}
          state:
            clock: {start: 1798676682.3353426, length: 0.03608369827270508}
            changes: [{table: *95, row: ["12", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *119
          fault: null
          steps: *120
          events: *121
          trace: *122
          reached: 0
          exchanges: *123
          endings: *124
          logs: {}
          state:
            clock: {start: 1798676682.380994, length: 0.03630995750427246}
            changes: [{table: *95, row: ["13", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *125
            fault: null
            steps:
            - *96
            - *97
            - *65
            - *126
            - &134 {slot: B, statement: *86, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *127, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &135 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *128
            trace:
            - *111
            - *129
            - [*130, 3]
            - [*131, 4]
            - *132
            - [{id: &137 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &138 [*94, {slot: B, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &139 {A: *3, B: *133}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 00:24:42] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798676682.091513, length: 0.23557066917419434}
              changes: [{table: *95, row: ["10", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*110, *103], swaps_workers: false}
            fault: null
            steps:
            - *96
            - *97
            - *126
            - *134
            - *65
            - *135
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *111
            - *136
            - &141 [{id: *110, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *50, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *103, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *137, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *138
            endings: *139
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 00:24:47] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798676687.8350685, length: 0.21526861190795898}
              changes: [{table: *95, row: ["14", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*110, *47], swaps_workers: false}
            fault: null
            steps: *114
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *111
            - *136
            - *140
            - *141
            - &194 [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *142, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *116
            endings: *117
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 00:24:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798676688.315444, length: 0.2868537902832031}
              changes: [{table: *95, row: ["18", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*91, [*78, &143 {file: server.py, line: 121, function: find_or_create, is_package: false}, *37]], [*110, [&144 {file: server.py, line: 122, function: find_or_create, is_package: false}, *37]]]
          naming_table: [[1189659449, *143], [3171763663, *144]]
        fix: Untried
  - operations: [[double_delete, double_delete], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &151
        - &156 {slot: A, statement: &146 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *145, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &165 {slot: A, statement: &147 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &152 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &153 [&157 [{id: &149 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &155 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &148 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &154 [&159 {slot: A, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *139
        logs: {}
        state:
          clock: {start: 1798676686.5212293, length: 0.0681920051574707}
          changes: &150 [{table: {name: posts, columns: [*84, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", paid, "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: B, statement: *146, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *145, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *147, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *148, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &158 {actor: B, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *149, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&160 {slot: B, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *117
        logs: {}
        state:
          clock: {start: 1798676686.5974355, length: 0.06267762184143066}
          changes: *150
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *151
        events: *152
        trace: *153
        reached: 0
        exchanges: *154
        endings: *139
        logs: {}
        state:
          clock: {start: 1798676682.4277291, length: 0.07359027862548828}
          changes: *150
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *151
          events: *152
          trace: *153
          reached: 0
          exchanges: *154
          endings: *139
          logs: {}
          state:
            clock: {start: 1798676686.7751188, length: 0.061234235763549805}
            changes: *150
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &161 {order: [A, B], pauses: [*155], swaps_workers: false}
            fault: null
            steps: &162
            - *156
            - {slot: A, statement: *147, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &167 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &166 {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *145, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *147, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *34
            trace: &163 [*157, &168 [{id: *148, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *158, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *155, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &164 [*159, *160]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676686.6733472, length: 0.0921635627746582}
              changes: *150
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *161
            fault: null
            steps: *162
            events: *34
            trace: *163
            reached: 1
            exchanges: *164
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676686.8450706, length: 0.06282186508178711}
              changes: *150
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *161
            fault: null
            steps: *162
            events: *34
            trace: *163
            reached: 1
            exchanges: *164
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676686.9139316, length: 0.04724884033203125}
              changes: *150
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*155, *158], swaps_workers: false}
            fault: null
            steps:
            - *156
            - *165
            - *166
            - {slot: B, statement: *147, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *167, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*157, *168, [{id: *155, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *158, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *164
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676686.971073, length: 0.08994054794311523}
              changes: *150
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[double-delete, 1, {window_end: null, sources: {was_tried: true, traces: [[*155, [&169 {file: server.py, line: 228, function: double_delete, is_package: false}, *37]]], naming_table: [[543133801, *169]]}, fix: Untried}]]
  - operations: [[view, withdraw], false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &182
        - *28
        - *29
        - {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - *30
        - *170
        - [*171, 2]
        - [*172, 3]
        - *173
        reached: 0
        exchanges: &186 [*14, *51]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676687.070393, length: 0.07500147819519043}
          changes: &181
          - *31
          - table: *4
            row: ["1", "70", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &190
        - *174
        - *175
        - *87
        - &187 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &188 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *176
        trace:
        - *177
        - *178
        - *90
        - [*179, 3]
        - [*180, 4]
        reached: 0
        exchanges: &189 [*51, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676687.153845, length: 0.06998062133789062}
          changes: *181
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *32
            fault: null
            steps: *182
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *30
            - *183
            - *184
            - *112
            - *185
            reached: 1
            exchanges: *186
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676687.2340894, length: 0.07129168510437012}
              changes: *181
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*46], swaps_workers: false}
            fault: null
            steps:
            - *174
            - *175
            - *187
            - *188
            - *87
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *177
            - [&191 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&192 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&193 {id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *189
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676687.3145974, length: 0.07074809074401855}
              changes: *181
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*47], swaps_workers: false}
            fault: null
            steps: *190
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *177
            - *178
            - [*191, 3]
            - [*192, 4]
            - [*193, 2]
            reached: 1
            exchanges: *189
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676687.395835, length: 0.0868215560913086}
              changes: *181
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *47], swaps_workers: false}
            fault: null
            steps: *182
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Ended: A}]
            trace:
            - *30
            - *183
            - *184
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - *194
            reached: 2
            exchanges: *186
            endings: *15
            logs: {}
            state:
              clock: {start: 1798676687.7310498, length: 0.09460854530334473}
              changes: *181
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: [[[view, find_or_create], false], [[view, double_delete], false], [[withdraw, find_or_create], false], [[withdraw, double_delete], false], [[find_or_create, double_delete], false]]
  aborted: null
