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
  - operations: [[transfer, transfer], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &43 {slot: A, statement: &2 {Sql: [[UPDATE accounts SET balance = balance - 10 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: &3 {Sql: [[UPDATE accounts SET balance = balance + 10 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &18 [&20 [{id: &8 {actor: A, label: 3075219141, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &46 [{id: &9 {actor: A, label: 673098291, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 3075219141, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &7 {actor: B, label: 673098291, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [&11 {slot: A, request: POST /transfer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &10 {slot: B, request: POST /transfer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &12 {A: &4 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798745241.8200157, length: 0.3471226692199707}
          changes: &13
          - &50
            table: &5
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "0"]
            count: -1
          - table: *5
            row: ["1", "80", "0"]
            count: 1
          - &51
            table: *5
            row: ["2", "100", "0"]
            count: -1
          - table: *5
            row: ["2", "120", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [15207, 18167, 20818, 21752, 33363, 33739, 34615, 34623, 38925, 39025, 39135, 40771, 40993, 41271, 42831, 43077, 44077, 44353, 44869, 45149, 45679, 46581]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&61 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&62 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745242.2252696, length: 0.32677626609802246}
          changes: *13
          calls: []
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
        exchanges: *19
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745237.2001462, length: 0.5588855743408203}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &72 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *16
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*20, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], &78 [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798745242.640061, length: 0.42162585258483887}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[total, total], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *15
        fault: null
        steps: &37
        - {slot: A, statement: &22 {Sql: [[SELECT balance FROM accounts WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &21 {Rows: {columns: [balance], first: ["100"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &23 {Sql: [[SELECT balance FROM accounts WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *21, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &27 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["1", "200"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: &26 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["2", "200"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &39
        - &41 [{id: &31 {actor: A, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [{id: &32 {actor: A, label: 808591729, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &33 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: &28 {actor: B, label: 808591729, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&48 {id: &29 {actor: B, label: 808591729, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&49 {id: &30 {actor: B, label: 195152103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &40 [&35 {slot: A, request: 'POST /total?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &34 {slot: B, request: 'POST /total?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745247.879827, length: 0.3426225185394287}
          changes: &36 [{table: &24 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "200"], count: 1}, &52 {table: *24, row: ["2", "200"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - &53 {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *21, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *21, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *26, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &58 [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*34, *35]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745248.2665308, length: 0.42349720001220703}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *37
        events: *38
        trace: *39
        reached: 0
        exchanges: *40
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745243.4431038, length: 0.37313270568847656}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps: *37
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *41
            - *42
            - [&75 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&76 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&77 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *40
            endings: *12
            logs: {}
            state:
              clock: {start: 1798745248.782099, length: 0.7142996788024902}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[transfer, total], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *15
        fault: null
        steps: &68
        - *43
        - *44
        - &73 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [balance], first: ["90"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &85 {Rows: {columns: [balance], first: ["110"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        events: &69 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &70
        - *20
        - *46
        - [*47, 2]
        - [*48, 3]
        - [*49, 4]
        reached: 0
        exchanges: &71 [*11, *34]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745249.6131504, length: 0.48188042640686035}
          changes: &63
          - *50
          - &79
            table: *5
            row: ["1", "90", "0"]
            count: 1
          - *51
          - &80
            table: *5
            row: ["2", "110", "0"]
            count: 1
          - *52
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: &64
        - *53
        - *54
        - *55
        - *56
        - *57
        events: &65 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &66
        - *58
        - *59
        - *60
        - [*61, 3]
        - [*62, 4]
        reached: 0
        exchanges: &67 [*34, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798745250.155616, length: 0.3207690715789795}
          changes: *63
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *64
          events: *65
          trace: *66
          reached: 0
          exchanges: *67
          endings: *12
          logs: {}
          state:
            clock: {start: 1798745251.0377495, length: 0.5505943298339844}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *68
          events: *69
          trace: *70
          reached: 0
          exchanges: *71
          endings: *12
          logs: {}
          state:
            clock: {start: 1798745251.6628764, length: 0.7331554889678955}
            changes: *63
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *72
            fault: null
            steps: &81
            - *43
            - *44
            - *73
            - *74
            - {slot: B, statement: {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["2", "190"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &82 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &83
            - *20
            - [*75, 2]
            - [*76, 3]
            - [*77, 4]
            - *78
            reached: 1
            exchanges: *71
            endings: *12
            logs: {}
            state:
              clock: {start: 1798745250.5590158, length: 0.4018421173095703}
              changes: &84
              - *50
              - *79
              - *51
              - *80
              - {table: *24, row: ["2", "190"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *72
            fault: null
            steps: *81
            events: *82
            trace: *83
            reached: 1
            exchanges: *71
            endings: *12
            logs: {}
            state:
              clock: {start: 1798745252.5265827, length: 0.6210248470306396}
              changes: *84
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *53
            - {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *85, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - {slot: B, statement: {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["2", "210"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *58
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *67
            endings: *12
            logs: {}
            state:
              clock: {start: 1798745253.3085966, length: 0.49599194526672363}
              changes:
              - *50
              - *79
              - *51
              - *80
              - {table: *24, row: ["2", "210"], count: 1}
              calls: []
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE accounts SET balance = balance + 10 WHERE id = 2
        sources:
          was_tried: true
          traces:
          - [*8, [&88 {file: server.py, line: 103, function: transfer, is_package: false}, &86 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*28, &87 [{file: server.py, line: 44, function: one, is_package: false}, &89 {file: server.py, line: 108, function: null, is_package: false}, &90 {file: server.py, line: 108, function: total, is_package: false}, *86]]
          - [*29, *87]
          naming_table: [[3075219141, *88], &91 [808591729, *89], &92 [808591729, *90], *91, *92]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
