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
  recording:
    requests: 5
    writing: 5
    merged: 0
    filtered: 0
    checked: ['POST /graphql like [deletes invoices]', POST /graphql like, POST /graphql touch, POST /graphql invoice, POST /graphql register]
    left_out: []
    expired: []
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/graphql"
    headers: &2 [[host, !bytes "127.0.0.1:15302"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 48]], &9 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes "{\"query\": \"mutation { like }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &13 {slot: A, statement: &4 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &25 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &26 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &27 {Sql: [[DELETE FROM invoices WHERE order_id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &28 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&6 [{id: &18 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &7 [{id: &19 {actor: A, label: 2480167815, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &20 {actor: A, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &8 [&21 {slot: A, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &47
        - &23
          table: &1
            name: counters
            columns: [&12 {name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *1
          row: [likes, "1", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: *2
    body: !bytes "{\"query\": \"mutation { like }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &59 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &16 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &60 {slot: A, statement: &17 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*6, *7]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &82
        - &63
          table: *1
          row: [likes, "1", "0"]
          count: -1
        - &24
          table: *1
          row: [likes, "2", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:15302"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 49]], *9]
    body: !bytes "{\"query\": \"mutation { touch }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &89 {slot: A, statement: &91 {Sql: [[SELECT touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &95 {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &90 {slot: A, statement: &96 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &92 {actor: A, label: 2323093942, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &93 {actor: A, label: 3274301023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &107
        - &94
          table: *1
          row: [likes, "2", "0"]
          count: -1
        - &250
          table: *1
          row: [likes, "2", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:15302"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 51]], *9]
    body: !bytes "{\"query\": \"mutation { invoice }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &114 {slot: A, statement: &118 {Sql: [[SELECT 1 FROM invoices WHERE order_id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &115 {slot: A, statement: &126 {Sql: [['SELECT coalesce(max(number), 0) + 1 FROM invoices', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &119 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &116 {slot: A, statement: &127 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &117 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &120 {actor: A, label: 2335947811, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &121 {actor: A, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &122 {actor: A, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &123 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &11 [&124 {slot: A, request: POST /graphql, status: 201, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &125 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "1", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:15302"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], *9]
    body: !bytes "{\"query\": \"mutation { register }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &170 {slot: A, statement: &172 {Sql: [[SELECT 1 FROM users WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &171 {slot: A, statement: &176 {Sql: [[INSERT INTO users VALUES ('ann'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &173 {actor: A, label: 3604419748, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &174 {actor: A, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: *11
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &175 [{table: {name: users, columns: [*12], quoted: public.users, is_view: false}, row: [ann], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [['POST /graphql like [deletes invoices]', 'POST /graphql like [deletes invoices]'], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &40 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &41
        - *13
        - *14
        - *15
        - &77 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &43
        - &45 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &227 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&61 {id: &29 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&62 {id: &30 {actor: B, label: 2480167815, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &44 [*21, &31 {slot: B, request: POST /graphql, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &32 {A: &22 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *22}
        logs: {}
        state:
          clock: {start: 1798745686.5037704, length: 0.32151103019714355}
          changes: &33
          - *23
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [17642, 22164, 26562, 26985, 33075, 33553, 34929, 35689, 35753, 36147, 37281, 37309, 38379, 39097, 39805, 40095, 40745, 42129, 42733, 43509, 44123, 45273]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &203 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *25, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &204 {slot: B, statement: *26, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &205 {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &197 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &198 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &38
        - &66 [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &67 [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &46 {actor: B, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&68 {id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&69 {id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &39 [*31, *21]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745686.885866, length: 0.3011963367462158}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745687.6185107, length: 0.3483264446258545}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745688.023681, length: 0.39208555221557617}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps: &49
            - *13
            - *14
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &51
            - *45
            - &79 [&53 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &80 [&54 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &81 [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&55 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745687.2534194, length: 0.3197362422943115}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745688.5223286, length: 0.38037109375}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &86 {Window: [[race, 1], {opener: *18, unaffected: []}]}
      - Schedule:
          run:
            plan: &199 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps: *41
            events: &200 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &201
            - *45
            - *52
            - [*53, 3]
            - [*54, 4]
            - [*55, 2]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745688.989073, length: 0.30806732177734375}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: &87
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*18, [&111 {file: server.py, line: 18, function: one, is_package: false}, &57 {file: server.py, line: 78, function: like, is_package: false}, &56 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*19, [&58 {file: server.py, line: 79, function: like, is_package: false}, *56]]]
          naming_table: [[1425953286, *57], [2480167815, *58]]
        fix: Untried
  - operations: [[POST /graphql like, POST /graphql like], false]
    progress: &88 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &74
        - *59
        - *60
        - &212 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &64 {Rows: {columns: [total], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &213 {slot: B, statement: &65 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["3"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &75 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &76 [*45, *52, &215 [*61, 2], &216 [*62, 3]]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745689.3947847, length: 0.36490797996520996}
          changes: &70
          - *63
          - table: *1
            row: [likes, "3", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &71
        - &195 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &196 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *64, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &72 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &73 [*66, *67, &237 [*68, 2], &238 [*69, 3]]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745689.8107102, length: 0.3262932300567627}
          changes: *70
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *71
          events: *72
          trace: *73
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745690.6044505, length: 0.3426544666290283}
            changes: *70
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *74
          events: *75
          trace: *76
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745691.0278494, length: 0.36807870864868164}
            changes: *70
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *48
            fault: null
            steps: &83
            - *59
            - *60
            - *77
            - *78
            events: &84 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &85 [*45, *79, *80, *81]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745690.2215533, length: 0.3203136920928955}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *83
            events: *84
            trace: *85
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745691.4560466, length: 0.28301024436950684}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *86
    follow_ups: *87
  - operations: [[POST /graphql touch, POST /graphql touch], false]
    progress: *88
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &104
        - *89
        - *90
        - {slot: B, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &97 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &98 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *75
        trace: &105 [&106 [{id: *92, position: 0, pauses_before: 0, is_uncontended: false}, 0], &214 [{id: *93, position: 0, pauses_before: 0, is_uncontended: false}, 1], &248 [&228 {id: &99 {actor: B, label: 2323093942, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &249 [&229 {id: &100 {actor: B, label: 3274301023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745691.8518734, length: 0.2227482795715332}
          changes: &101
          - *94
          - table: *1
            row: [likes, "2", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &102
        - &230 {slot: B, statement: *91, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *95, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &231 {slot: B, statement: *96, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *97, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *98, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *72
        trace: &103 [&235 [{id: *99, position: 0, pauses_before: 0, is_uncontended: false}, 0], &236 [{id: *100, position: 0, pauses_before: 0, is_uncontended: false}, 1], &217 [{id: *92, position: 1, pauses_before: 0, is_uncontended: true}, 2], &218 [{id: *93, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745692.1063743, length: 0.33849573135375977}
          changes: *101
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *102
          events: *72
          trace: *103
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745692.9262745, length: 0.2957587242126465}
            changes: *101
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *104
          events: *75
          trace: *105
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745693.2939048, length: 0.21790409088134766}
            changes: *101
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &108 {order: [A, B], pauses: [*93], swaps_workers: false}
            fault: null
            steps: &109
            - *89
            - *90
            - &225 {slot: B, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &226 {slot: B, statement: *96, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *84
            trace: &110 [*106, &240 [{id: *99, position: 1, pauses_before: 1, is_uncontended: false}, 2], &241 [{id: *100, position: 1, pauses_before: 1, is_uncontended: false}, 3], &221 [{id: *93, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745692.5531094, length: 0.3010835647583008}
              changes: *107
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *108
            fault: null
            steps: *109
            events: *84
            trace: *110
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745693.631792, length: 0.3452792167663574}
              changes: *107
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *92, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*92, [*111, &112 {file: server.py, line: 86, function: touch, is_package: false}, *56]], [*93, [&113 {file: server.py, line: 87, function: touch, is_package: false}, *56]]]
          naming_table: [[2323093942, *112], [3274301023, *113]]
        fix: Untried
  - operations: [[POST /graphql invoice, POST /graphql invoice], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &131
        - *114
        - *115
        - *116
        - *117
        - {slot: B, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &136 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &132 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &133
        - &137 [{id: *120, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &138 [{id: *121, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &153 [{id: *122, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *123, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &128 {actor: B, label: 2335947811, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &129 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &134 [*124, {slot: B, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &135 {A: *22, B: &130 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745694.0636516, length: 0.2326066493988037}
          changes: [{table: *125, row: ["3", "1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &163
        - {slot: B, statement: *118, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *126, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *119, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *127, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &164 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &165
        - [{id: *128, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &139 {actor: B, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &140 {actor: B, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *129, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *120, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *123, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &166 [&141 {slot: B, request: POST /graphql, status: 201, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}, {slot: A, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &167 {A: *130, B: *22}
        logs: {}
        state:
          clock: {start: 1798745694.3476326, length: 0.35588836669921875}
          changes: [{table: *125, row: ["4", "1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *40
          fault: null
          steps: *131
          events: *132
          trace: *133
          reached: 0
          exchanges: *134
          endings: *135
          logs: {}
          state:
            clock: {start: 1798745695.3107884, length: 0.34914684295654297}
            changes: [{table: *125, row: ["8", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *131
          events: *132
          trace: *133
          reached: 0
          exchanges: *134
          endings: *135
          logs: {}
          state:
            clock: {start: 1798745696.6457906, length: 0.283602237701416}
            changes: [{table: *125, row: ["15", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &142 {order: [A, B], pauses: [*122], swaps_workers: false}
            fault: null
            steps: &143
            - *114
            - *115
            - {slot: A, statement: *127, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &149 {Error: {message: duplicate key value violates unique constraint "invoices_number_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &147 {slot: B, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &148 {slot: B, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &159 {slot: B, statement: *127, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *136
            - {slot: A, statement: &150 {Sql: [[ROLLBACK TO "_pg3_2", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &158 {slot: A, statement: *126, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &151 {Rows: {columns: ["?column?"], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &160 {slot: A, statement: &152 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            events: &144 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace: &145
            - *137
            - *138
            - [&154 {id: *128, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&155 {id: *139, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&156 {id: *140, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&161 {id: *129, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&162 {id: *122, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: {actor: A, label: 2485412619, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: A, label: 4210345266, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: A, label: 3199504364, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&157 {id: *123, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: &146 [*124, *141]
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745694.7632797, length: 0.4703648090362549}
              changes:
              - table: *125
                row: ["5", "1", "1"]
                count: 1
              - table: *125
                row: ["7", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *142
            fault: null
            steps: *143
            events: *144
            trace: *145
            reached: 1
            exchanges: *146
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745695.7387788, length: 0.49207425117492676}
              changes:
              - table: *125
                row: ["11", "1", "2"]
                count: 1
              - table: *125
                row: ["9", "1", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          - plan: *142
            fault: null
            steps: *143
            events: *144
            trace: *145
            reached: 1
            exchanges: *146
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745696.2876482, length: 0.34064745903015137}
              changes:
              - table: *125
                row: ["12", "1", "1"]
                count: 1
              - table: *125
                row: ["14", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *120, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*123], swaps_workers: false}
            fault: null
            steps:
            - *114
            - *115
            - *116
            - *117
            - *147
            - *148
            - {slot: B, statement: *127, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *149, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *150, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *151, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *152, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *136
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *137
            - *138
            - *153
            - [*154, 4]
            - [*155, 5]
            - [*156, 6]
            - [*157, 3]
            - [{id: {actor: B, label: 2485412619, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: B, label: 4210345266, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: B, label: 3199504364, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *129, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *146
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745697.4728441, length: 0.45969557762145996}
              changes:
              - table: *125
                row: ["18", "1", "1"]
                count: 1
              - table: *125
                row: ["20", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*121], swaps_workers: false}
            fault: null
            steps:
            - *114
            - *158
            - *147
            - *148
            - *159
            - *136
            - *160
            - *117
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *137
            - [*154, 2]
            - [*155, 3]
            - [*156, 4]
            - [*161, 5]
            - [{id: *121, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*162, 6]
            - [*157, 7]
            reached: 1
            exchanges: *146
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745715.8769102, length: 0.3861098289489746}
              changes:
              - table: *125
                row: ["21", "1", "1"]
                count: 1
              - table: *125
                row: ["22", "1", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *35
          fault: null
          steps: *163
          events: *164
          trace: *165
          reached: 0
          exchanges: *166
          endings: *167
          logs: {}
          state:
            clock: {start: 1798745727.640571, length: 0.20001697540283203}
            changes: [{table: *125, row: ["31", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*120, [*111, &168 {file: server.py, line: 43, function: invoice, is_package: false}, *56]], [*122, [&169 {file: server.py, line: 48, function: invoice, is_package: false}, *56]]]
          naming_table: [[2335947811, *168], [3199504364, *169]]
        fix: {Tried: [{UniqueIndex: {table: invoices, columns: [order_id]}}, {Verified: {schedules: 3, errors: [Constraint]}}]}
  - operations: [[POST /graphql register, POST /graphql register], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &187
        - *170
        - *171
        - {slot: B, statement: *172, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &188 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &189 [&181 [{id: *173, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *174, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &177 {actor: B, label: 3604419748, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: *134
        endings: *135
        logs: {}
        state:
          clock: {start: 1798745698.0036523, length: 0.21470952033996582}
          changes: *175
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &178
        - {slot: B, statement: *172, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *176, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *172, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &179 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &180 [[{id: *177, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &182 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *173, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: *166
        endings: *167
        logs: {}
        state:
          clock: {start: 1798745698.2694318, length: 0.21164941787719727}
          changes: *175
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *178
          events: *179
          trace: *180
          reached: 0
          exchanges: *166
          endings: *167
          logs: {}
          state:
            clock: {start: 1798745699.2003264, length: 0.3198659420013428}
            changes: *175
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &183 {order: [A, B], pauses: [*174], swaps_workers: false}
            fault: null
            steps: &184
            - *170
            - {slot: A, statement: *176, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &191 {Error: {message: duplicate key value violates unique constraint "users_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &190 {slot: B, statement: *172, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *176, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *84
            trace: &185 [*181, &192 [{id: *177, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *182, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *174, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &186 [{slot: A, request: POST /graphql, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *141]
            endings: *167
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 43316)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745698.534833, length: 0.6087419986724854}
              changes: *175
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *183
            fault: null
            steps: *184
            events: *84
            trace: *185
            reached: 1
            exchanges: *186
            endings: *167
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 43320)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745699.5599096, length: 0.4034724235534668}
              changes: *175
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *173, unaffected: []}]}
      - Reference:
          plan: *40
          fault: null
          steps: *187
          events: *188
          trace: *189
          reached: 0
          exchanges: *134
          endings: *135
          logs: {}
          state:
            clock: {start: 1798745700.4750738, length: 0.30582618713378906}
            changes: *175
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*174, *182], swaps_workers: false}
            fault: null
            steps:
            - *170
            - *171
            - *190
            - {slot: B, statement: *176, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *191, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*181, *192, [{id: *174, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *182, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*124, {slot: B, request: POST /graphql, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
            endings: *135
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 42212)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798745700.0288157, length: 0.429490327835083}
              changes: *175
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*173, [*111, &193 {file: server.py, line: 23, function: register, is_package: false}, *56]], [*174, [&194 {file: server.py, line: 25, function: register, is_package: false}, *56]]]
          naming_table: [[3604419748, *193], [1625834722, *194]]
        fix: Untried
  - operations: [[POST /graphql like, 'POST /graphql like [deletes invoices]'], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: *74
        events: *75
        trace: *76
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745701.172987, length: 0.21918225288391113}
          changes: *70
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *71
        events: *72
        trace: *73
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745700.8732128, length: 0.251420259475708}
          changes: *70
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *71
          events: *72
          trace: *73
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745701.8121994, length: 0.3648569583892822}
            changes: *70
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *74
          events: *75
          trace: *76
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745702.2486947, length: 0.2749311923980713}
            changes: *70
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *74
          events: *75
          trace: *76
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745703.5200593, length: 0.5783076286315918}
            changes: *70
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *48
            fault: null
            steps: *83
            events: *84
            trace: *85
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745701.4180033, length: 0.3348677158355713}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *83
            events: *84
            trace: *85
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745702.6158376, length: 0.38890910148620605}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          - plan: *48
            fault: null
            steps: *83
            events: *84
            trace: *85
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745703.0671544, length: 0.3657658100128174}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *86
      - Schedule:
          run:
            plan: &202 {order: [B, A], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - *195
            - *196
            - *197
            - *198
            events: &223 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*66, &206 [&209 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 2], &207 [&210 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3], &208 [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745704.264912, length: 0.49289369583129883}
              changes: *82
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: *87
  - operations: [['POST /graphql like [deletes invoices]', POST /graphql like], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: *41
        events: *42
        trace: *43
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745705.1446726, length: 0.3295454978942871}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745704.902723, length: 0.1959691047668457}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745705.9303882, length: 0.38642263412475586}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745706.4105802, length: 0.4348785877227783}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798745707.7339327, length: 0.4005463123321533}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745705.5320876, length: 0.31424570083618164}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745706.9882922, length: 0.3919646739959717}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745707.4287233, length: 0.25919270515441895}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *86
      - Schedule:
          run:
            plan: *199
            fault: null
            steps: *41
            events: *200
            trace: *201
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745708.3511553, length: 0.43115878105163574}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *202
            fault: null
            steps:
            - *203
            - *204
            - &232 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &233 {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &234 {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *205
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *66
            - *206
            - *207
            - &243 [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *208
            - [&211 {id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745720.472032, length: 0.27637290954589844}
              changes: *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*46], swaps_workers: false}
            fault: null
            steps: *36
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *66
            - *67
            - [*209, 3]
            - [*210, 4]
            - [*211, 2]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745720.8141377, length: 0.21643853187561035}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: *87
  - operations: [[POST /graphql touch, 'POST /graphql like [deletes invoices]'], false]
    progress: &224 {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &220
        - *89
        - *90
        - *212
        - *213
        events: *75
        trace: &244 [*106, *214, *215, *216]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745709.295985, length: 0.2849698066711426}
          changes: &219
          - *94
          - table: *1
            row: [likes, "3", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &222
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *64, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *96, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *72
        trace: &245 [*66, *67, *217, *218]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745708.8708665, length: 0.37425732612609863}
          changes: *219
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *108
            fault: null
            steps: *220
            events: *84
            trace: &246 [*106, *79, *80, *221]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745709.6234183, length: 0.39179491996765137}
              changes: *219
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *202
            fault: null
            steps: *222
            events: *223
            trace: &247 [*66, [{id: *92, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *93, position: 1, pauses_before: 1, is_uncontended: false}, 3], *208]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745710.1155353, length: 0.4275205135345459}
              changes: *219
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [['POST /graphql like [deletes invoices]', POST /graphql touch], false]
    progress: *224
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps:
        - *13
        - *14
        - *15
        - *225
        - *226
        events: *42
        trace:
        - *45
        - *52
        - *227
        - [*228, 3]
        - [*229, 4]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745711.125301, length: 0.5075523853302002}
          changes: &239
          - *23
          - table: *1
            row: [likes, "1", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &242
        - *230
        - *231
        - *232
        - *233
        - *234
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - *235
        - *236
        - *237
        - *238
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745710.6255467, length: 0.4428212642669678}
          changes: *239
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *48
            fault: null
            steps:
            - *13
            - *14
            - *225
            - *226
            - *15
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *45
            - *240
            - *241
            - *81
            - [*55, 4]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745711.796666, length: 0.3765084743499756}
              changes: *239
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &253 {order: [B, A], pauses: [*100], swaps_workers: false}
            fault: null
            steps: *242
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *235
            - *206
            - *207
            - *243
            - &255 [{id: *100, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745712.2348876, length: 0.33377957344055176}
              changes: *239
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /graphql touch, POST /graphql like], false]
    progress: *224
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: *220
        events: *75
        trace: *244
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745713.0568066, length: 0.35032033920288086}
          changes: *219
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *222
        events: *72
        trace: *245
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745712.6664393, length: 0.33029842376708984}
          changes: *219
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *108
            fault: null
            steps: *220
            events: *84
            trace: *246
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745713.5177736, length: 0.3914937973022461}
              changes: *219
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *202
            fault: null
            steps: *222
            events: *223
            trace: *247
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745713.9901223, length: 0.2656409740447998}
              changes: *219
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /graphql like, POST /graphql touch], false]
    progress: *224
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &252
        - *59
        - *60
        - *225
        - *226
        events: *75
        trace: [*45, *52, *248, *249]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745714.5666244, length: 0.3175206184387207}
          changes: &251
          - *63
          - *250
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &254
        - *230
        - *231
        - *197
        - *198
        events: *72
        trace: [*235, *236, *237, *238]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798745714.2856574, length: 0.24394869804382324}
          changes: *251
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *48
            fault: null
            steps: *252
            events: *84
            trace: [*45, *240, *241, *81]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745714.9503655, length: 0.39012622833251953}
              changes: *251
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *253
            fault: null
            steps: *254
            events: *223
            trace: [*235, *206, *207, *255]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745715.424501, length: 0.3779902458190918}
              changes: *251
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: [[[POST /graphql invoice, 'POST /graphql like [deletes invoices]'], false], [['POST /graphql like [deletes invoices]', POST /graphql invoice], false]]
  aborted: null
