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
  - operations: [[startup_user, startup_user], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &31 {slot: A, statement: &2 {Sql: [['UPDATE accounts SET balance = balance + 5 WHERE id = current_setting(''app.id'')::int + 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &3 {Sql: [['INSERT INTO totals SELECT id, balance FROM accounts WHERE id = current_setting(''app.id'')::int', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &4 {Sql: [['UPDATE accounts SET balance = 0 WHERE id = current_setting(''app.id'')::int', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &28
        - &39 [{id: &13 {actor: A, label: 1266734103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &14 {actor: A, label: 1407709646, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 3922283076, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 1266734103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 1407709646, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 3922283076, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &29 [&18 {slot: A, request: 'POST /startup_user?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &17 {slot: B, request: 'POST /startup_user?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &5 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798745492.0976994, length: 0.7910201549530029}
          changes: &30
          - &20
            table: &6
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "0", "0"]
            count: 1
          - &21
            table: *6
            row: ["1", "100", "0"]
            count: -1
          - &57
            table: *6
            row: ["2", "0", "0"]
            count: 1
          - &22
            table: *6
            row: ["2", "100", "0"]
            count: -1
          - &23 {table: &7 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "100"], count: 1}
          - {table: *7, row: ["2", "105"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [12200, 21267, 24175, 29051, 33109, 33133, 36145, 36279, 37459, 41779, 42497, 42733, 43291, 43427, 43507, 43739, 44227, 44257, 44393, 44569, 45361, 46785]
          delay_queues: []
          has_unread_keys: false
      - plan: &41 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &42
        - &47 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &44
        - &55 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &56 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &45 [*17, *18]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745492.9787743, length: 0.7000491619110107}
          changes: &46
          - *20
          - *21
          - *22
          - table: *6
            row: ["2", "5", "0"]
            count: 1
          - *23
          - &58 {table: *7, row: ["2", "100"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: *26
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745486.6929193, length: 1.337467908859253}
          changes: *30
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - *33
            - *34
            - *35
            - *36
            - *37
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *39
            - *40
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745493.807454, length: 0.6096720695495605}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *41
          fault: null
          steps: *42
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745497.7806458, length: 1.240077018737793}
            changes: *46
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745499.1589494, length: 0.5856258869171143}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &59 {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &60
            - *47
            - *48
            - *49
            - *50
            - *51
            - *52
            - *53
            - *54
            events: &61 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace: &62
            - *55
            - *56
            - [&65 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&67 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&68 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&69 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&70 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &71 [&66 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *45
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745496.643119, length: 0.9985740184783936}
              changes: &63
              - *20
              - *21
              - *57
              - *22
              - *23
              - *58
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *59
            fault: null
            steps: *60
            events: *61
            trace: *62
            reached: 1
            exchanges: *45
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745499.8417602, length: 0.9550738334655762}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 4], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *42
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *55
            - *56
            - *64
            - [*65, 4]
            - [*66, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *45
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745502.5606868, length: 1.1966440677642822}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *47
            - *48
            - *50
            - *51
            - *52
            - *53
            - *49
            - *54
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *55
            - [*65, 2]
            - [*67, 3]
            - [*68, 4]
            - [*69, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*70, 6]
            - *71
            reached: 1
            exchanges: *45
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745503.935504, length: 1.0374810695648193}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745506.2736847, length: 0.9810030460357666}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *41
          fault: null
          steps: *42
          events: *43
          trace: *44
          reached: 0
          exchanges: *45
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745507.3675265, length: 0.8008239269256592}
            changes: *46
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Orders
      - Reference:
          plan: &72 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &73
          - *31
          - *32
          - *33
          - *38
          events: &74 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &75 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &76 [*18]
          endings: &77 {A: *5}
          logs: {}
          state:
            clock: {start: 1798745528.2550118, length: 0.4183840751647949}
            changes: &78
            - *20
            - *21
            - *22
            - table: *6
              row: ["2", "105", "0"]
              count: 1
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *72
          fault: null
          steps: *73
          events: *74
          trace: *75
          reached: 0
          exchanges: *76
          endings: *77
          logs: {}
          state:
            clock: {start: 1798745528.8078425, length: 0.5929043292999268}
            changes: *78
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &79 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &80
          - *47
          - *48
          - *49
          - *54
          events: &81 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &82 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &83 [*17]
          endings: &84 {B: *5}
          logs: {}
          state:
            clock: {start: 1798745530.9161656, length: 0.401322603225708}
            changes: &85
            - *57
            - *22
            - *58
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *79
          fault: null
          steps: *80
          events: *81
          trace: *82
          reached: 0
          exchanges: *83
          endings: *84
          logs: {}
          state:
            clock: {start: 1798745531.5290198, length: 0.3235440254211426}
            changes: *85
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 4
      - window_end: UPDATE accounts SET balance = 0 WHERE id = current_setting('app.id')::int
        sources:
          was_tried: true
          traces:
          - [*10, [&88 {file: server.py, line: 297, function: pay_out, is_package: false}, &86 {file: server.py, line: 289, function: startup_user, is_package: false}, &87 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*11, [&89 {file: server.py, line: 298, function: pay_out, is_package: false}, *86, *87]]
          naming_table: [[1407709646, *88], [3922283076, *89]]
        fix: {Tried: [Serializable, {Partial: leftover}]}
    - [order, 6, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]
  unchecked: []
  independent: []
  aborted: null
