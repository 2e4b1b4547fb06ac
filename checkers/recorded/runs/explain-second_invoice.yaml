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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /invoice], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/invoice"
    headers: [[host, !bytes "127.0.0.1:20689"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Sql: [[SELECT 1 FROM invoices WHERE order_id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &14 {Sql: [['SELECT coalesce(max(number), 0) + 1 FROM invoices', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &15 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &16 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 2335947811, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &9 {actor: A, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&11 {slot: A, request: POST /invoice, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &12 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "1", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /invoice, POST /invoice], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *1
        - *2
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &29 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &46 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &17 {actor: B, label: 2335947811, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &26 [*11, {slot: B, request: POST /invoice, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &20 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745595.3529787, length: 0.31940436363220215}
          changes: [{table: *12, row: ["3", "1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [16198, 16573, 22614, 25622, 33009, 34265, 34307, 35045, 35389, 35527, 36117, 37721, 40437, 40737, 40755, 42293, 43017, 43911, 44213, 44321, 46429, 46669]
          delay_queues: []
          has_unread_keys: false
      - plan: &56 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &57
        - {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &58 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &59
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &31 {actor: B, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: B, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &60 [&33 {slot: B, request: POST /invoice, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /invoice, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &61 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798745595.7041721, length: 0.41326141357421875}
          changes: [{table: *12, row: ["4", "1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745596.6996322, length: 0.335984468460083}
            changes: [{table: *12, row: ["8", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745598.1403594, length: 0.42881083488464355}
            changes: [{table: *12, row: ["15", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &35
            - *1
            - *2
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &42 {Error: {message: duplicate key value violates unique constraint "invoices_number_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: &43 {Sql: [[ROLLBACK TO "_pg3_2", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &44 {Rows: {columns: ["?column?"], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: A, statement: &45 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            events: &36 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace: &37
            - *29
            - *30
            - [&47 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&48 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&49 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&54 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&55 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: {actor: A, label: 2485412619, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: A, label: 4210345266, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: A, label: 3199504364, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&50 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: &38 [*11, *33]
            endings: &39 {A: *20, B: *20}
            logs: {}
            state:
              clock: {start: 1798745596.1797035, length: 0.4507598876953125}
              changes:
              - table: *12
                row: ["5", "1", "1"]
                count: 1
              - table: *12
                row: ["7", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798745597.1575878, length: 0.4394359588623047}
              changes:
              - table: *12
                row: ["11", "1", "2"]
                count: 1
              - table: *12
                row: ["9", "1", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798745597.6605587, length: 0.41216564178466797}
              changes:
              - table: *12
                row: ["12", "1", "1"]
                count: 1
              - table: *12
                row: ["14", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *4
            - *40
            - *41
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *42, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *29
            - *30
            - *46
            - [*47, 4]
            - [*48, 5]
            - [*49, 6]
            - [*50, 3]
            - [{id: {actor: B, label: 2485412619, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: B, label: 4210345266, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: B, label: 3199504364, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798745599.0747054, length: 0.4093930721282959}
              changes:
              - table: *12
                row: ["18", "1", "1"]
                count: 1
              - table: *12
                row: ["20", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *51
            - *40
            - *41
            - *52
            - *28
            - *53
            - *4
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *29
            - [*47, 2]
            - [*48, 3]
            - [*49, 4]
            - [*54, 5]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*55, 6]
            - [*50, 7]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798745599.5303733, length: 0.19484901428222656}
              changes:
              - table: *12
                row: ["21", "1", "1"]
                count: 1
              - table: *12
                row: ["22", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *56
          fault: null
          steps: *57
          events: *58
          trace: *59
          reached: 0
          exchanges: *60
          endings: *61
          logs: {}
          state:
            clock: {start: 1798745605.8639574, length: 0.5761878490447998}
            changes: [{table: *12, row: ["27", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 18, function: one, is_package: false}, &63 {file: server.py, line: 43, function: invoice, is_package: false}, &62 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*9, [&64 {file: server.py, line: 48, function: invoice, is_package: false}, *62]]]
          naming_table: [[2335947811, *63], [3199504364, *64]]
        fix: {Tried: [{UniqueIndex: {table: invoices, columns: [order_id]}}, {Verified: {schedules: 3, errors: [Constraint]}}]}
  unchecked: []
  independent: []
  aborted: null
