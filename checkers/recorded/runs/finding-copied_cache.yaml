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
  - operations: [[quote, quote], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &25 {slot: A, statement: &1 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &5 {Sql: [[SELECT balance FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [balance], first: ["100"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Redis: {name: SET, text: SET price 100, arguments: [!bytes 'price', !bytes "100"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &9 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["1", "100"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &8 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["2", "100"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &30 [{id: &12 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [{id: &63 {actor: A, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [{id: &24 {actor: A, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &52 [{id: &13 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &10 {actor: B, label: 1078469507, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 195152103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&15 {slot: A, request: POST /quote, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &14 {slot: B, request: POST /quote, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &16 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745393.6688955, length: 0.37016892433166504}
          changes: &17 [&57 {table: &4 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "100"], count: 1}, {table: *4, row: ["2", "100"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: &18 [12222, 14665, 16679, 23380, 32911, 33247, 33583, 33643, 33903, 34603, 37231, 37827, 39019, 39593, 40461, 41945, 41959, 43161, 43529, 43653, 46051, 46553]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &32 {actor: B, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &33 {actor: B, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &64 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745394.1362097, length: 0.2990691661834717}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745389.0770993, length: 0.5194385051727295}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &74 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *26
            - *27
            - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *30
            - *31
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &78 [&88 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&79 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745394.515755, length: 0.46025991439819336}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
  - operations: [[reprice, reprice], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *19
        fault: null
        steps: &45
        - {slot: A, statement: &34 {Sql: [[UPDATE accounts SET balance = 150 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &35 {Redis: {name: DEL, text: DEL price, arguments: [!bytes 'price'], keys: [[DEL, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: B, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &47 [&49 [{id: &40 {actor: A, label: 783208460, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &41 {actor: A, label: 3305517998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&53 {id: &38 {actor: B, label: 783208460, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&54 {id: &39 {actor: B, label: 3305517998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &48 [&43 {slot: A, request: POST /reprice, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &42 {slot: B, request: POST /reprice, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745400.40754, length: 0.9252786636352539}
          changes: &44
          - &55
            table: &36
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "0"]
            count: -1
          - &56
            table: *36
            row: ["1", "150", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps:
        - &58 {slot: B, statement: *34, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&60 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 0], &61 [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*42, *43]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745401.4755526, length: 0.6774687767028809}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *45
        events: *46
        trace: *47
        reached: 0
        exchanges: *48
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745395.4656692, length: 0.8030755519866943}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps: *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*49, &86 [&76 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 2], &87 [&77 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *48
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745402.2562852, length: 0.6847410202026367}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[quote, reprice], false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *19
        fault: null
        steps: &70
        - *25
        - *26
        - *27
        - *29
        - *50
        - &97 {slot: B, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *21
        trace: &71
        - *30
        - *31
        - *51
        - *52
        - [*53, 4]
        - [*54, 5]
        reached: 0
        exchanges: &72 [*15, *42]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745403.7195704, length: 0.5608158111572266}
          changes: &73
          - *55
          - *56
          - *57
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: &65
        - *58
        - *59
        - &90 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &83 {Rows: {columns: [balance], first: ["150"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: &84 {Redis: {name: SET, text: SET price 150, arguments: [!bytes 'price', !bytes "150"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &93 {slot: A, statement: &85 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["1", "150"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &66 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &67
        - *60
        - *61
        - [*62, 2]
        - [{id: *63, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *64
        reached: 0
        exchanges: &68 [*42, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745404.336518, length: 0.5179257392883301}
          changes: &69
          - *55
          - *56
          - {table: *4, row: ["1", "150"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "150"]]
          persistent_keys: [[0, !bytes 'price']]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *37
          fault: null
          steps: *65
          events: *66
          trace: *67
          reached: 0
          exchanges: *68
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745405.8715696, length: 0.6123902797698975}
            changes: *69
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "150"]]
            persistent_keys: [[0, !bytes 'price']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *70
          events: *21
          trace: *71
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745406.5595956, length: 0.4969656467437744}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *74
            fault: null
            steps: &80
            - *25
            - *26
            - *27
            - *50
            - *75
            - *29
            events: &81 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &82
            - *30
            - *31
            - [*76, 3]
            - [*77, 4]
            - *78
            - &89 [*79, 5]
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745404.9956741, length: 0.772697925567627}
              changes: *73
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *74
            fault: null
            steps: *80
            events: *81
            trace: *82
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745407.2045934, length: 0.611783504486084}
              changes: *73
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          - plan: *74
            fault: null
            steps: *80
            events: *81
            trace: *82
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745407.9545965, length: 0.8101072311401367}
              changes: *73
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *63, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*63], swaps_workers: false}
            fault: null
            steps:
            - *25
            - &96 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *83, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *75
            - &98 {slot: A, statement: *84, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &99 {slot: A, statement: *85, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *30
            - *86
            - *87
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*88, 4]
            - *89
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745409.7462668, length: 0.7507612705230713}
              changes: *69
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "150"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *58
            - {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *90
            - *91
            - *92
            - *93
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *60
            - &94 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &95 [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *68
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745413.8155684, length: 0.825596809387207}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39, *24], swaps_workers: false}
            fault: null
            steps: *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *60
            - *94
            - *95
            - [{id: *39, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *68
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745415.810845, length: 0.8759989738464355}
              changes: *69
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "150"]]
              persistent_keys: [[0, !bytes 'price']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*63, *39], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *96
            - *50
            - *97
            - *98
            - *99
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *30
            - *86
            - [{id: *63, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745416.7795548, length: 0.8707525730133057}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - cache
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*63, [{file: server.py, line: 44, function: one, is_package: false}, &101 {file: server.py, line: 172, function: quote, is_package: false}, &100 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*24, [{file: server.py, line: 173, function: quote, is_package: false}, *100]]]
          naming_table: [[808591729, *101]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
