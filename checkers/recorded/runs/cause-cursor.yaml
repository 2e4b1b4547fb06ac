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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /iterate], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/iterate"
    headers: [[host, !bytes "127.0.0.1:15209"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &10 {Sql: [[SELECT shelf FROM books, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &23 {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &11 {Sql: [[DECLARE "books" CURSOR FOR SELECT title FROM books WHERE shelf = 2, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &12 {Sql: [[FETCH FORWARD ALL FROM "books", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &24 {Rows: {columns: [title], first: ["'Emma'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &25 {Sql: [[UPDATE counters SET total = total + 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &13 {Sql: [[UPDATE books SET shelf = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &14 {actor: A, label: 106183361, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &15 {actor: A, label: 1539715533, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &16 {actor: A, label: 3975770449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &17 {actor: A, label: 3225471122, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &18 {actor: A, label: 2237549576, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &19 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      reached: 0
      exchanges: [&20 {slot: A, request: POST /iterate, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &22
        - &54 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "1"], count: 1}
        - &55 {table: *2, row: [Emma, "2"], count: -1}
        - &56
          table: &3
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *3
          row: [likes, "1", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /iterate, POST /iterate], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [1, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &41 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &42
        - *4
        - *5
        - *6
        - *7
        - *8
        - *9
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &26 {Rows: {columns: [shelf], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *11, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &27 {Rows: {columns: [title], first: [], count: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &44
        - &49 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &52 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &65 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &28 {actor: B, label: 106183361, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &29 {actor: B, label: 1539715533, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &30 {actor: B, label: 3975770449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &31 {actor: B, label: 2237549576, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &32 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &45 [*20, &33 {slot: B, request: POST /iterate, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &34 {A: &21 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *21}
        logs: {}
        state:
          clock: {start: 1798743948.796152, length: 0.22676348686218262}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &35 [14625, 20647, 22145, 27689, 32825, 33091, 34111, 35385, 36099, 36535, 37319, 39139, 40691, 40773, 41475, 41825, 42825, 43561, 44033, 44537, 45371, 46407]
          delay_queues: []
          has_unread_keys: false
      - plan: &36 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &37
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *24, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *25, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *27, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace: &39
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &53 {actor: B, label: 3225471122, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &40 [*33, *20]
        endings: *34
        logs: {}
        state:
          clock: {start: 1798743949.0535984, length: 0.2007451057434082}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *36
          fault: null
          steps: *37
          events: *38
          trace: *39
          reached: 0
          exchanges: *40
          endings: *34
          logs: {}
          state:
            clock: {start: 1798743949.665689, length: 0.29173779487609863}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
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
          endings: *34
          logs: {}
          state:
            clock: {start: 1798743949.9983132, length: 0.17670392990112305}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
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
          endings: *34
          logs: {}
          state:
            clock: {start: 1798743950.6954598, length: 0.1870114803314209}
            changes: *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &57 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: &58
            - *4
            - *5
            - *6
            - *7
            - *8
            - &62 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - &63 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - *47
            - *48
            events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 9}, {Answered: 8}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &60
            - *49
            - *50
            - *51
            - *52
            - [&66 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&67 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&68 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&69 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&73 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&70 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &71 [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &72 [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743949.298164, length: 0.3295605182647705}
              changes: &61
              - *54
              - *55
              - *56
              - table: *3
                row: [likes, "2", "0"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *57
            fault: null
            steps: *58
            events: *59
            trace: *60
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743950.1929626, length: 0.18150043487548828}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          - plan: *57
            fault: null
            steps: *58
            events: *59
            trace: *60
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743950.3960598, length: 0.2791264057159424}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *29, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - *7
            - *8
            - *9
            - *62
            - *46
            - *63
            - *64
            - *47
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *49
            - *50
            - *51
            - *52
            - *65
            - [*66, 6]
            - [*67, 7]
            - [*68, 8]
            - [*69, 9]
            - [*70, 5]
            - *71
            - *72
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743951.5713823, length: 0.15021324157714844}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *6
            - *7
            - *62
            - *46
            - *63
            - *64
            - *47
            - *48
            - *8
            - *9
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *49
            - *50
            - *51
            - [*66, 4]
            - [*67, 5]
            - [*68, 6]
            - [*69, 7]
            - [&74 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&75 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [*73, 10]
            - [*70, 11]
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743951.7673306, length: 0.18906736373901367}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *62
            - *46
            - *63
            - *64
            - *47
            - *48
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *27, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - *9
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *49
            - [*66, 2]
            - [*67, 3]
            - [*68, 4]
            - [*69, 5]
            - [*74, 6]
            - [*75, 7]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [*73, 9]
            - [*70, 10]
            reached: 1
            exchanges: *45
            endings: *34
            logs: {}
            state:
              clock: {start: 1798743952.0044947, length: 0.20450735092163086}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 4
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
          traces: [[*29, [&77 {file: server.py, line: 234, function: iterate, is_package: false}, &76 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*31, [&78 {file: server.py, line: 236, function: iterate, is_package: false}, *76]]]
          naming_table: [[1539715533, *77], [2237549576, *78]]
        fix: {Tried: [{ForUpdate: 1539715533}, {Unfinished: {schedules: 4, left: 1, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
