Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, loans, session, shelves, users]
    indirect: [ensure_invoice]
    routines: [ensure_invoice]
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], loans: ["1:id"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {loans: [shelves], shelves: [loans]}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /relocate], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/relocate"
    headers: [[host, !bytes "127.0.0.1:28939"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [[SELECT shelf FROM books WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &18 {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &8 {Sql: [[SELECT id FROM invoices WHERE order_id = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &20 {Sql: [[UPDATE books SET shelf = 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &21 {Sql: [[INSERT INTO invoices (order_id) VALUES (8), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &9 {actor: A, label: 872832726, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &10 {actor: A, label: 1598021197, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &12 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /relocate, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &15 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "1"], count: 1}
        - &16 {table: *2, row: [Emma, "2"], count: -1}
        - table: &17
            name: invoices
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "8", null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /relocate, POST /relocate], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - *4
        - *5
        - *6
        - &38 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &22 {Rows: {columns: [shelf], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &40
        - &42 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &23 {actor: B, label: 872832726, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &24 {actor: B, label: 1598021197, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &41 [*13, &25 {slot: B, request: POST /relocate, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798745668.0990593, length: 0.47801637649536133}
          changes:
          - *15
          - *16
          - table: *17
            row: ["3", "8", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [17806, 18360, 19771, 20816, 34145, 34263, 35597, 36557, 37355, 37905, 39523, 40425, 41307, 41667, 42353, 43749, 44121, 45119, 45307, 46065, 46517, 46637]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &29 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *18, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &35
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &44 {actor: B, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &45 {actor: B, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &36 [*25, *13]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798745668.687723, length: 0.409970760345459}
          changes:
          - *15
          - *16
          - table: *17
            row: ["4", "8", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps:
          - *29
          - *30
          - *31
          - *32
          - *33
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *26
          logs: {}
          state:
            clock: {start: 1798745669.568628, length: 0.3066596984863281}
            changes:
            - *15
            - *16
            - table: *17
              row: ["7", "8", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps:
          - *3
          - *4
          - *5
          - *6
          - *38
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *26
          logs: {}
          state:
            clock: {start: 1798745669.9535415, length: 0.2575106620788574}
            changes:
            - *15
            - *16
            - table: *17
              row: ["8", "8", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &47
            - *3
            - *4
            - *5
            - &55 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            events: &48 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &49
            - *42
            - *43
            - [&52 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&53 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&58 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&59 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&60 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &61 [&54 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745669.1860425, length: 0.33060240745544434}
              changes:
              - *15
              - *16
              - table: *17
                row: ["5", "8", null]
                count: 1
              - table: *17
                row: ["6", "8", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps: *47
            events: *48
            trace: *49
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745670.304957, length: 0.2685115337371826}
              changes:
              - *15
              - *16
              - table: *17
                row: ["10", "8", null]
                count: 1
              - table: *17
                row: ["9", "8", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *6
            - *38
            - *50
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *42
            - *43
            - *51
            - [*52, 4]
            - [*53, 5]
            - [*54, 3]
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745671.035289, length: 0.22024059295654297}
              changes:
              - *15
              - *16
              - table: *17
                row: ["13", "8", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - *50
            - *56
            - *57
            - *5
            - *6
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *42
            - [*52, 2]
            - [*53, 3]
            - [*58, 4]
            - [*59, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*60, 6]
            - *61
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798745671.281252, length: 0.32147979736328125}
              changes:
              - *15
              - *16
              - table: *17
                row: ["14", "8", null]
                count: 1
              - table: *17
                row: ["15", "8", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*9, [&63 {file: server.py, line: 189, function: relocate, is_package: false}, &62 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*11, [&64 {file: server.py, line: 192, function: relocate, is_package: false}, *62]]]
          naming_table: [[872832726, *63], [875268855, *64]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
