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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /move], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/move"
    headers: [[host, !bytes "127.0.0.1:23517"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [[SELECT shelf FROM books WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &16 {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &17 {Sql: [[UPDATE books SET shelf = 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &18 {Sql: [[INSERT INTO invoices (order_id) VALUES (4), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &19 {Sql: [[SELECT count(*) FROM invoices WHERE order_id = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 872832726, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 2567709026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /move, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &13 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "1"], count: 1}
        - &14 {table: *2, row: [Emma, "2"], count: -1}
        - table: &15
            name: invoices
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "4", null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /move, POST /move], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - *3
        - *4
        - *5
        - *6
        - &43 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &21 {Rows: {columns: [shelf], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &29
        - &32 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &22 {actor: B, label: 872832726, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &30 [*12, {slot: B, request: POST /move, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &31 {A: &24 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &23 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745626.4985075, length: 0.2174668312072754}
          changes:
          - *13
          - *14
          - table: *15
            row: ["3", "4", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [15446, 16720, 19287, 24530, 32951, 33417, 35549, 35891, 36209, 37147, 37697, 38311, 38527, 39551, 39725, 40607, 40795, 41075, 41145, 43617, 43891, 45215]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &33 {actor: B, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &34 {actor: B, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &35 {actor: B, label: 2567709026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [&36 {slot: B, request: POST /move, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /move, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *23, B: *24}
        logs: {}
        state:
          clock: {start: 1798745626.7505138, length: 0.20832180976867676}
          changes:
          - *13
          - *14
          - table: *15
            row: ["4", "4", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745627.5522635, length: 0.2749764919281006}
            changes:
            - *13
            - *14
            - table: *15
              row: ["7", "4", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745628.4645493, length: 0.32449913024902344}
            changes:
            - *13
            - *14
            - table: *15
              row: ["12", "4", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &38
            - *3
            - *4
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &39 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &40
            - *32
            - [&45 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&46 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&47 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &41 [*12, *36]
            endings: &42 {A: *24, B: *24}
            logs: {}
            state:
              clock: {start: 1798745627.099725, length: 0.42928099632263184}
              changes:
              - *13
              - *14
              - table: *15
                row: ["5", "4", null]
                count: 1
              - table: *15
                row: ["6", "4", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798745627.9023945, length: 0.2328026294708252}
              changes:
              - *13
              - *14
              - table: *15
                row: ["8", "4", null]
                count: 1
              - table: *15
                row: ["9", "4", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798745628.1725428, length: 0.20880842208862305}
              changes:
              - *13
              - *14
              - table: *15
                row: ["10", "4", null]
                count: 1
              - table: *15
                row: ["11", "4", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *43
            - *6
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace:
            - *32
            - *44
            - [*45, 3]
            - [*46, 2]
            - [*47, 4]
            reached: 1
            exchanges: *30
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745628.9536648, length: 0.4053769111633301}
              changes:
              - *13
              - *14
              - table: *15
                row: ["13", "4", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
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
          traces: [[*8, [&49 {file: server.py, line: 121, function: move, is_package: false}, &48 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*9, [&50 {file: server.py, line: 123, function: move, is_package: false}, *48]]]
          naming_table: [[872832726, *49], [875268855, *50]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
