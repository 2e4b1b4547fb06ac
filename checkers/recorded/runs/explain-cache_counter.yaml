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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /discard], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/discard"
    headers: [[host, !bytes "127.0.0.1:15288"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &8 {Sql: [[SELECT touched FROM counters, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &20 {Sql: [[DELETE FROM books WHERE title = 'Emma', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &21 {Sql: [[UPDATE counters SET touched = touched + 1 WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &22 {Sql: [[INSERT INTO invoices (order_id) VALUES (3), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &9 {actor: A, label: 2149421326, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &10 {actor: A, label: 3838718575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &11 {actor: A, label: 561518206, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &12 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /discard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &15 {table: {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "2"], count: -1}
        - &16
          table: &2
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - &17
          table: *2
          row: [likes, "0", "1"]
          count: 1
        - table: &18
            name: invoices
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "3", null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /discard, POST /discard], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - *3
        - *4
        - *5
        - *6
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &31
        - &34 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &54 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &24 {actor: B, label: 2149421326, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*14, {slot: B, request: POST /discard, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &33 {A: &26 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &25 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745624.320576, length: 0.28667449951171875}
          changes:
          - *15
          - *16
          - *17
          - table: *18
            row: ["3", "3", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [12178, 17277, 25616, 28042, 33221, 34871, 35437, 35577, 36697, 36873, 37307, 38899, 39693, 40437, 40657, 41247, 41339, 42713, 42911, 43191, 44589, 46655]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &36 {actor: B, label: 3838718575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &37 {actor: B, label: 561518206, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &38 {actor: B, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [&40 {slot: B, request: POST /discard, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /discard, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *25, B: *26}
        logs: {}
        state:
          clock: {start: 1798745624.6357856, length: 0.4334864616394043}
          changes:
          - *15
          - *16
          - *17
          - table: *18
            row: ["4", "3", null]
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
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798745625.78308, length: 0.35881710052490234}
            changes:
            - *15
            - *16
            - *17
            - table: *18
              row: ["7", "3", null]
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
            plan: &41 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &42
            - *3
            - *4
            - *5
            - &48 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: B, statement: *20, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &61 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - &50 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace: &44
            - *34
            - *35
            - [&55 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&62 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&63 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&57 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &58 [{id: *37, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &59 [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - &60 [{id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &45 [*14, *40]
            endings: &46 {A: *26, B: *26}
            logs: {}
            state:
              clock: {start: 1798745625.17701, length: 0.5357825756072998}
              changes:
              - *15
              - *16
              - &47
                table: *2
                row: [likes, "0", "2"]
                count: 1
              - table: *18
                row: ["5", "3", null]
                count: 1
              - table: *18
                row: ["6", "3", null]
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
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798745626.235878, length: 0.5369811058044434}
              changes:
              - *15
              - *16
              - *47
              - table: *18
                row: ["8", "3", null]
                count: 1
              - table: *18
                row: ["9", "3", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798745626.8618295, length: 0.33739161491394043}
              changes:
              - *15
              - *16
              - *47
              - table: *18
                row: ["10", "3", null]
                count: 1
              - table: *18
                row: ["11", "3", null]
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
      - {Window: [[race, 1], {opener: *24, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *6
            - *7
            - *48
            - *49
            - *50
            - *51
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *34
            - *35
            - *53
            - *54
            - [*55, 5]
            - [*56, 6]
            - [*57, 4]
            - *58
            - *59
            - *60
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798745627.7905166, length: 0.402209997177124}
              changes:
              - *15
              - *16
              - *47
              - table: *18
                row: ["14", "3", null]
                count: 1
              - table: *18
                row: ["15", "3", null]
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: *20, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *61, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: B, statement: *20, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *51
            - *52
            - *5
            - *6
            - *7
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *34
            - [*55, 2]
            - [*56, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*62, 7]
            - [*63, 8]
            - [*57, 9]
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798745628.2993083, length: 0.3490769863128662}
              changes:
              - *15
              - *16
              - *47
              - table: *18
                row: ["16", "3", null]
                count: 1
              - table: *18
                row: ["17", "3", null]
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
          traces: [[*24, [{file: server.py, line: 18, function: one, is_package: false}, &65 {file: server.py, line: 110, function: discard, is_package: false}, &64 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*37, [&66 {file: server.py, line: 114, function: discard, is_package: false}, *64]]]
          naming_table: [[2149421326, *65], [561518206, *66]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
