Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[view, view], false]
    progress: &144 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        trace: &21 [&30 [{id: &11 {actor: A, label: 3675079311, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &166 [{id: &12 {actor: A, label: 286130282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 3675079311, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 286130282, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /view, status: 200, location: null, is_dropped: false, body: []}, &13 {slot: B, request: POST /view, status: 200, location: null, is_dropped: false, body: []}]
        endings: &15 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798592513.388386, length: 0.5829908847808838}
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
          ports: &17 [22440, 23168, 24597, 25644, 32917, 33135, 33361, 35763, 36239, 36857, 37973, 38351, 38519, 38999, 39351, 39819, 40067, 42081, 44005, 44143, 44323, 45849]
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
        trace: &26 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&175 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&176 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592514.0123887, length: 0.7725844383239746}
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
          clock: {start: 1798592507.6471257, length: 0.915266752243042}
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
            clock: {start: 1798592516.9317498, length: 0.6584537029266357}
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
            trace: &35 [*30, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], &181 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592515.2987018, length: 1.2677130699157715}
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
              clock: {start: 1798592517.6300793, length: 0.2209029197692871}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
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
              clock: {start: 1798592517.893944, length: 0.3257119655609131}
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
          traces: [[*11, [&78 {file: server.py, line: 43, function: one, is_package: false}, &38 {file: server.py, line: 63, function: view, is_package: false}, &37 {file: server.py, line: 207, function: do_POST, is_package: false}]], [*12, [&39 {file: server.py, line: 64, function: view, is_package: false}, *37]]]
          naming_table: [[3675079311, *38], [286130282, *39]]
        fix: Untried
  - cast: [[withdraw, withdraw], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - [&167 {id: &45 {actor: B, label: 808591729, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&168 {id: &46 {actor: B, label: 783208460, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&83 {id: &47 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &57 [&52 {slot: A, request: POST /withdraw, status: 200, location: null, is_dropped: false, body: []}, &51 {slot: B, request: POST /withdraw, status: 200, location: null, is_dropped: false, body: []}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592523.7586565, length: 0.10798859596252441}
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
        - &170 {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *41, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &171 {slot: B, statement: *42, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &60
        - &173 [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &174 [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &90 [{id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *48, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *49, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&92 {id: *50, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &61 [*51, *52]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592523.920084, length: 1.236790657043457}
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
          clock: {start: 1798592518.3015945, length: 0.8935089111328125}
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
            clock: {start: 1798592527.1228504, length: 1.7059364318847656}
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
            - &179 [&75 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &180 [&76 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &112 [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&77 {id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *57
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592525.5611217, length: 1.3102281093597412}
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
              clock: {start: 1798592529.058839, length: 1.9263746738433838}
              changes: *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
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
              clock: {start: 1798592531.1507657, length: 0.3630077838897705}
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
              clock: {start: 1798592531.7423804, length: 2.014381170272827}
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
          traces: [[*48, [*78, &79 {file: server.py, line: 69, function: withdraw, is_package: false}, *37]], [*49, [&80 {file: server.py, line: 70, function: withdraw, is_package: false}, *37]]]
          naming_table: [[808591729, *79], [783208460, *80]]
        fix: {Tried: [{ForUpdate: 808591729}, {Verified: {schedules: 2, errors: []}}]}
  - cast: [[find_or_create, find_or_create], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &169 [*83, 4]
        reached: 0
        exchanges: &100 [&94 {slot: A, request: POST /find_or_create, status: 200, location: null, is_dropped: false, body: []}, &93 {slot: B, request: POST /find_or_create, status: 200, location: null, is_dropped: false, body: []}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592544.5436802, length: 2.347133159637451}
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
        events: &172 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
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
          clock: {start: 1798592547.2814224, length: 4.136396408081055}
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
          clock: {start: 1798592537.5578392, length: 2.3034470081329346}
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
            clock: {start: 1798592557.19584, length: 0.8803796768188477}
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
            clock: {start: 1798592558.2844808, length: 1.7330241203308105}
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
            exchanges: &116 [{slot: A, request: POST /find_or_create, status: 500, location: null, is_dropped: false, body: []}, *93]
            endings: &117 {A: &132 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:02:36] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592552.2792375, length: 4.238860845565796}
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
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:02:41] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592560.2682674, length: 1.6267189979553223}
              changes: [{table: *95, row: ["8", sql], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *113
            fault: null
            steps: *114
            events: *69
            trace: *115
            reached: 1
            exchanges: *116
            endings: *117
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:02:44] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592562.3079205, length: 3.02510142326355}
              changes: [{table: *95, row: ["10", sql], count: 1}]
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
            clock: {start: 1798592568.606838, length: 1.8972337245941162}
            changes: [{table: *95, row: ["14", sql], count: 1}]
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
            clock: {start: 1798592571.0910113, length: 1.3415791988372803}
            changes: [{table: *95, row: ["15", sql], count: 1}]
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
            exchanges: &137 [*94, {slot: B, request: POST /find_or_create, status: 500, location: null, is_dropped: false, body: []}]
            endings: &138 {A: *3, B: *132}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:02:48] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592565.7948906, length: 2.496098518371582}
              changes: [{table: *95, row: ["12", sql], count: 1}]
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
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:03:33] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592612.748386, length: 1.2534525394439697}
              changes: [{table: *95, row: ["16", sql], count: 1}]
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
            - &190 [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *141, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *116
            endings: *117
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/findings/server.py\", line 207, in do_POST\n    status = globals()[self.path[1:].split(\"?\")[0]](connection.cursor()) or 200\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/findings/server.py\", line 107, in find_or_create\n    db.execute(\"INSERT INTO tags (name) VALUES ('sql')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"tags_name_key\"\nDETAIL:  Key (name)=(sql) already exists.\n127.0.0.1 - - [30/Dec/2026 01:03:35] \"POST /find_or_create HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798592615.0347185, length: 0.40436267852783203}
              changes: [{table: *95, row: ["20", sql], count: 1}]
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
          traces: [[*91, [*78, &142 {file: server.py, line: 106, function: find_or_create, is_package: false}, *37]], [*110, [&143 {file: server.py, line: 107, function: find_or_create, is_package: false}, *37]]]
          naming_table: [[1189659449, *142], [3171763663, *143]]
        fix: Untried
  - cast: [[double_delete, double_delete], false]
    progress: *144
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &151
        - &156 {slot: A, statement: &146 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *145, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &147 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &152 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &153 [&157 [{id: &149 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &155 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &148 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &154 [&159 {slot: A, request: POST /double_delete, status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: POST /double_delete, status: 404, location: null, is_dropped: false, body: []}]
        endings: *138
        logs: {}
        state:
          clock: {start: 1798592580.554198, length: 2.4492876529693604}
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
        exchanges: [&160 {slot: B, request: POST /double_delete, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /double_delete, status: 404, location: null, is_dropped: false, body: []}]
        endings: *117
        logs: {}
        state:
          clock: {start: 1798592583.4222746, length: 2.8591363430023193}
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
        endings: *138
        logs: {}
        state:
          clock: {start: 1798592573.197343, length: 2.7760283946990967}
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
      - Schedule:
          run:
            plan: &161 {order: [A, B], pauses: [*155], swaps_workers: false}
            fault: null
            steps: &162
            - *156
            - {slot: A, statement: *147, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *146, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *145, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *147, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *34
            trace: &163 [*157, [{id: *148, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *158, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *155, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &164 [*159, *160]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592586.7339497, length: 1.6500778198242188}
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
              clock: {start: 1798592588.9826958, length: 0.9098775386810303}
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
              clock: {start: 1798592590.0747468, length: 2.797555685043335}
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
    follow_ups: [[race, 1, {window_end: DELETE FROM posts WHERE id = 1, sources: {was_tried: true, traces: [[*155, [&165 {file: server.py, line: 147, function: double_delete, is_package: false}, *37]]], naming_table: [[543133801, *165]]}, fix: Untried}]]
  - cast: [[view, withdraw], false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: *18
        fault: null
        steps: &178
        - *28
        - *29
        - {slot: B, statement: *40, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - *30
        - *166
        - [*167, 2]
        - [*168, 3]
        - *169
        reached: 0
        exchanges: &182 [*14, *51]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592593.774717, length: 4.109222650527954}
          changes: &177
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
        steps: &186
        - *170
        - *171
        - *87
        - &183 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &184 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *172
        trace:
        - *173
        - *174
        - *90
        - [*175, 3]
        - [*176, 4]
        reached: 0
        exchanges: &185 [*51, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798592598.0371146, length: 2.0177011489868164}
          changes: *177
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
            steps: *178
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *30
            - *179
            - *180
            - *112
            - *181
            reached: 1
            exchanges: *182
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592600.4758298, length: 1.9085493087768555}
              changes: *177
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
            - *170
            - *171
            - *183
            - *184
            - *87
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *173
            - [&187 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&188 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&189 {id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *185
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592602.8256989, length: 2.215655565261841}
              changes: *177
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
            steps: *186
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *173
            - *174
            - [*187, 3]
            - [*188, 4]
            - [*189, 2]
            reached: 1
            exchanges: *185
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592605.5908651, length: 1.065882682800293}
              changes: *177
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
            steps: *178
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Ended: A}]
            trace:
            - *30
            - *179
            - *180
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - *190
            reached: 2
            exchanges: *182
            endings: *15
            logs: {}
            state:
              clock: {start: 1798592612.276638, length: 0.4105048179626465}
              changes: *177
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
