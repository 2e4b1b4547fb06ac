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
          clock: {start: 1798745367.8239424, length: 0.5249583721160889}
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
          ports: &17 [22299, 26874, 29442, 29821, 33767, 33813, 35061, 35157, 35503, 36251, 36571, 39823, 39825, 40293, 40559, 41661, 42575, 42735, 43409, 44351, 45433, 46063]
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
          clock: {start: 1798745368.4753582, length: 0.49256086349487305}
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
          clock: {start: 1798745363.3277454, length: 0.40364789962768555}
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
            clock: {start: 1798745369.295625, length: 0.5985558032989502}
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
            clock: {start: 1798745370.0696495, length: 0.5007815361022949}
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
              clock: {start: 1798745369.0035849, length: 0.20608806610107422}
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
              clock: {start: 1798745370.7017074, length: 0.4784514904022217}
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
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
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
          clock: {start: 1798745376.305851, length: 0.6347739696502686}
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
          clock: {start: 1798745377.0468993, length: 0.8172049522399902}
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
          clock: {start: 1798745371.3448749, length: 0.8637897968292236}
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
            clock: {start: 1798745378.739628, length: 0.745290994644165}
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
            clock: {start: 1798745379.6035633, length: 0.6247777938842773}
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
              clock: {start: 1798745378.0288758, length: 0.6294252872467041}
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
              clock: {start: 1798745380.351983, length: 0.45291757583618164}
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
      - {Window: [[race, 1], {opener: *48, unaffected: []}]}
      - Schedule:
          run:
            plan: &124 {order: [A, B], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *62
            - *63
            - *65
            - *72
            - *73
            - *64
            events: &127 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *66
            - *74
            - [*75, 3]
            - [*76, 4]
            - &131 [*77, 2]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *57
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745380.9311547, length: 0.6133766174316406}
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
        - &128 [{id: &110 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *82
        - [{id: &89 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &173 [*83, 4]
        reached: 0
        exchanges: &100 [&94 {slot: A, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &93 {slot: B, request: POST /find_or_create, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745386.8009737, length: 0.34079670906066895}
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
          clock: {start: 1798745387.2254078, length: 0.42019081115722656}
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
        - {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &144 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *64
        events: *98
        trace: *99
        reached: 0
        exchanges: *100
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745382.2468126, length: 0.4672245979309082}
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
            clock: {start: 1798745388.663462, length: 0.2218167781829834}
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
            clock: {start: 1798745388.9331315, length: 0.18736934661865234}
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
            - {slot: A, statement: *86, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &126 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &125 {slot: B, statement: *81, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *86, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *69
            trace: &115
            - *111
            - &135 [&129 {id: *89, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &139 [&130 {id: *103, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *112
            - [{id: *110, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &141 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &116 [{slot: A, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *93]
            endings: &117 {A: &132 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745387.7486796, length: 0.8637595176696777}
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
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:49] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745389.1905773, length: 0.43492722511291504}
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
      - {Window: [[error, 1], {opener: *91, unaffected: []}]}
      - Reference:
          plan: &118 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &119
          - *96
          - *97
          - *65
          events: &120 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &121 [[{id: *91, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *110, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *50, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &122 [*94]
          endings: &123 {A: *3}
          logs: {}
          state:
            clock: {start: 1798745390.360723, length: 0.19106793403625488}
            changes: [{table: *95, row: ["12", sql], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *118
          fault: null
          steps: *119
          events: *120
          trace: *121
          reached: 0
          exchanges: *122
          endings: *123
          logs: {}
          state:
            clock: {start: 1798745390.6488137, length: 0.24482965469360352}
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
            plan: *124
            fault: null
            steps:
            - *96
            - *97
            - *65
            - *125
            - &133 {slot: B, statement: *86, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *126, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &134 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *127
            trace:
            - *111
            - *128
            - [*129, 3]
            - [*130, 4]
            - *131
            - [{id: &136 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &137 [*94, {slot: B, request: POST /find_or_create, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &138 {A: *3, B: *132}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:29:50] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745389.7127845, length: 0.5953493118286133}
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
            - *125
            - *133
            - *65
            - *134
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *111
            - *135
            - &140 [{id: *110, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *50, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *103, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *136, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *137
            endings: *138
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:30:04] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745404.5509276, length: 0.5981626510620117}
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
            - *135
            - *139
            - *140
            - &194 [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *141, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *116
            endings: *117
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 315, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 122, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [31/Dec/2026 19:30:06] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798745405.9240685, length: 0.764575719833374}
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
          traces: [[*91, [*78, &142 {file: server.py, line: 121, function: find_or_create, is_package: false}, *37]], [*110, [&143 {file: server.py, line: 122, function: find_or_create, is_package: false}, *37]]]
          naming_table: [[1189659449, *142], [3171763663, *143]]
        fix: Untried
  - operations: [[double_delete, double_delete], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &150
        - &155 {slot: A, statement: &145 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *144, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &164 {slot: A, statement: &146 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *145, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &151 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &152 [&156 [{id: &148 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &154 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &147 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &153 [&158 {slot: A, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *138
        logs: {}
        state:
          clock: {start: 1798745395.4500568, length: 0.5136938095092773}
          changes: &149 [{table: {name: posts, columns: [*84, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", paid, "1"], count: -1}]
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
        - {slot: B, statement: *145, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *144, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *146, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *145, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *147, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &157 {actor: B, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *148, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&159 {slot: B, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *117
        logs: {}
        state:
          clock: {start: 1798745396.083674, length: 0.4447200298309326}
          changes: *149
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *150
        events: *151
        trace: *152
        reached: 0
        exchanges: *153
        endings: *138
        logs: {}
        state:
          clock: {start: 1798745390.979077, length: 0.4079000949859619}
          changes: *149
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
          steps: *150
          events: *151
          trace: *152
          reached: 0
          exchanges: *153
          endings: *138
          logs: {}
          state:
            clock: {start: 1798745397.1707292, length: 0.29027771949768066}
            changes: *149
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &160 {order: [A, B], pauses: [*154], swaps_workers: false}
            fault: null
            steps: &161
            - *155
            - {slot: A, statement: *146, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &166 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &165 {slot: B, statement: *145, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *144, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *34
            trace: &162 [*156, &167 [{id: *147, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *157, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *154, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &163 [*158, *159]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745396.6219132, length: 0.4442446231842041}
              changes: *149
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *160
            fault: null
            steps: *161
            events: *34
            trace: *162
            reached: 1
            exchanges: *163
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745397.5268283, length: 0.4254906177520752}
              changes: *149
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *160
            fault: null
            steps: *161
            events: *34
            trace: *162
            reached: 1
            exchanges: *163
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745398.0156143, length: 0.4602084159851074}
              changes: *149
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
      - {Window: [[double-delete, 1], {opener: *148, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*154, *157], swaps_workers: false}
            fault: null
            steps:
            - *155
            - *164
            - *165
            - {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *166, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*156, *167, [{id: *154, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *157, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *163
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745398.5290277, length: 0.35587620735168457}
              changes: *149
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
    - - double-delete
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*148, [*78, &168 {file: server.py, line: 226, function: double_delete, is_package: false}, *37]], [*154, [&169 {file: server.py, line: 228, function: double_delete, is_package: false}, *37]]]
          naming_table: [[2117773625, *168], [543133801, *169]]
        fix: Untried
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
          clock: {start: 1798745398.9834569, length: 0.5011284351348877}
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
          clock: {start: 1798745399.5685756, length: 0.670041561126709}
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
              clock: {start: 1798745400.362596, length: 0.5654869079589844}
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
              clock: {start: 1798745401.1302795, length: 0.6422343254089355}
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
              clock: {start: 1798745401.9155974, length: 0.4953896999359131}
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
              clock: {start: 1798745404.0895374, length: 0.3472626209259033}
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
