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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /recount], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/recount"
    headers: [[host, !bytes "127.0.0.1:29447"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [['SELECT touched, total FROM counters WHERE name = ''likes''', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &18 {Rows: {columns: [touched, total], first: ["0", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &8 {Sql: [[INSERT INTO invoices (order_id) VALUES (5), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &9 {Sql: [[SELECT count(*) FROM invoices WHERE order_id = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &20 {Sql: [['UPDATE counters SET total = $1, touched = $2 WHERE name = ''likes''', ["1", "0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &10 {actor: A, label: 440155084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &12 {actor: A, label: 2567709026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &13 {actor: A, label: 2489127803, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /recount, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &16
          table: &2
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - &48
          table: *2
          row: [likes, "1", "0"]
          count: 1
        - table: &17
            name: invoices
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "5", null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /recount, POST /recount], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 9]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - *3
        - *4
        - *5
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &21 {Rows: {columns: [touched, total], first: ["0", "1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &22 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: &23 {Sql: [['UPDATE counters SET total = $1, touched = $2 WHERE name = ''likes''', ["2", "0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &40
        - &45 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &47 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &24 {actor: B, label: 440155084, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &25 {actor: B, label: 676345871, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &26 {actor: B, label: 2567709026, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &27 {actor: B, label: 2489127803, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &41 [*14, &28 {slot: B, request: POST /recount, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &29 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798745638.6636763, length: 0.38292932510375977}
          changes:
          - *16
          - &30
            table: *2
            row: [likes, "2", "0"]
            count: 1
          - table: *17
            row: ["3", "5", null]
            count: 1
          - table: *17
            row: ["4", "5", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [24817, 28398, 28623, 29634, 32911, 33099, 33449, 33517, 34187, 34819, 34941, 35049, 35239, 35579, 35739, 35763, 35979, 36807, 40601, 43687, 43967, 44363]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *18, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &35
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &36 [*28, *14]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798745639.0835059, length: 0.34960341453552246}
          changes:
          - *16
          - *30
          - table: *17
            row: ["5", "5", null]
            count: 1
          - table: *17
            row: ["6", "5", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745639.7851987, length: 0.2520451545715332}
            changes:
            - *16
            - *30
            - table: *17
              row: ["10", "5", null]
              count: 1
            - table: *17
              row: ["9", "5", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745640.117846, length: 0.3737959861755371}
            changes:
            - *16
            - *30
            - table: *17
              row: ["11", "5", null]
              count: 1
            - table: *17
              row: ["12", "5", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *29
          logs: {}
          state:
            clock: {start: 1798745641.2808552, length: 0.32674121856689453}
            changes:
            - *16
            - *30
            - table: *17
              row: ["17", "5", null]
              count: 1
            - table: *17
              row: ["18", "5", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &49 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &50
            - *3
            - *4
            - *5
            - *6
            - &53 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - *44
            events: &51 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &52
            - *45
            - *46
            - *47
            - [&54 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&57 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&58 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745639.5431063, length: 0.22004461288452148}
              changes:
              - *16
              - *48
              - table: *17
                row: ["7", "5", null]
                count: 1
              - table: *17
                row: ["8", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745640.568916, length: 0.2839548587799072}
              changes:
              - *16
              - *48
              - table: *17
                row: ["13", "5", null]
                count: 1
              - table: *17
                row: ["14", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          - plan: *49
            fault: null
            steps: *50
            events: *51
            trace: *52
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745640.898894, length: 0.34567975997924805}
              changes:
              - *16
              - *48
              - table: *17
                row: ["15", "5", null]
                count: 1
              - table: *17
                row: ["16", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *53
            - *42
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *45
            - [*54, 2]
            - [*55, 3]
            - [*56, 4]
            - [*57, 5]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [*58, 7]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745642.6166553, length: 0.3311593532562256}
              changes:
              - *16
              - *30
              - table: *17
                row: ["23", "5", null]
                count: 1
              - table: *17
                row: ["24", "5", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&60 {file: server.py, line: 155, function: recount, is_package: false}, &59 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*13, [{file: server.py, line: 156, function: recount, is_package: false}, *59]]]
          naming_table: [[2567709026, *60]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
