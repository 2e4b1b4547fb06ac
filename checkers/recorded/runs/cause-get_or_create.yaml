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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /rename], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/rename"
    headers: [[host, !bytes "127.0.0.1:16201"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &8 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &18 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &9 {Sql: [[SELECT 1 FROM users WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &20 {Sql: [[INSERT INTO users VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &21 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &10 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &12 {actor: A, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &13 {actor: A, label: 2480167815, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&14 {slot: A, request: POST /rename, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &45
        - &16
          table: &2
            name: counters
            columns: [&3 {name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *2
          row: [likes, "1", "0"]
          count: 1
        - &17 {table: {name: users, columns: [*3], quoted: public.users, is_view: false}, row: [ann], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /rename, POST /rename], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - *4
        - *5
        - *6
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &22 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &24 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &40
        - &42 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &25 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &26 {actor: B, label: 3604419748, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &27 {actor: B, label: 2480167815, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &41 [*14, &28 {slot: B, request: POST /rename, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &29 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798743958.204239, length: 0.10754585266113281}
          changes: &30
          - *16
          - table: *2
            row: [likes, "2", "0"]
            count: 1
          - *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [12164, 14394, 18673, 20106, 33289, 33509, 34115, 34963, 37115, 38003, 38547, 38549, 39027, 40075, 41135, 43611, 44033, 44039, 44235, 44293, 46131, 46629]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *18, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &35
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &44 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &36 [*28, *14]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798743958.3241003, length: 0.10229301452636719}
          changes: *30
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
            clock: {start: 1798743958.668167, length: 0.12644219398498535}
            changes: *30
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
            clock: {start: 1798743958.8127813, length: 0.11529207229614258}
            changes: *30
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
            clock: {start: 1798743959.5286086, length: 0.14078497886657715}
            changes: *30
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &47
            - *4
            - *5
            - {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: duplicate key value violates unique constraint "users_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            events: &48 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &49
            - *42
            - *43
            - [&54 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &56 [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&57 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798743958.456084, length: 0.18956398963928223}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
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
            endings: *29
            logs: {}
            state:
              clock: {start: 1798743958.9594655, length: 0.1217813491821289}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          - plan: *46
            fault: null
            steps: *47
            events: *48
            trace: *49
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798743959.1119058, length: 0.1832869052886963}
              changes: *45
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - *7
            - *50
            - *51
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *42
            - *43
            - *53
            - [*54, 4]
            - [*55, 5]
            - *56
            - [*57, 3]
            reached: 1
            exchanges: *41
            endings: *29
            logs: {}
            state:
              clock: {start: 1798743959.8677585, length: 0.17256951332092285}
              changes: *45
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
          traces: [[*10, [&59 {file: server.py, line: 249, function: rename, is_package: false}, &58 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*13, [&60 {file: server.py, line: 252, function: rename, is_package: false}, *58]]]
          naming_table: [[1425953286, *59], [2480167815, *60]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
