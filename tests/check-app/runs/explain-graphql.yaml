Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [books, counters, invoices, session, shelves, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {books: ["1:title"], counters: ["1:name"], invoices: ["1:id", "3:number"], session: ["1:id"], shelves: ["1:id"], users: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording:
    requests: 5
    writing: 5
    merged: 0
    filtered: 0
    checked: ['POST /graphql like [deletes invoices]', POST /graphql like, POST /graphql touch, POST /graphql invoice, POST /graphql register]
    left_out: []
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/graphql"
    headers: &2 [[host, !bytes "127.0.0.1:16563"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 48]], &9 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
    headers: [[host, !bytes "127.0.0.1:16563"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 49]], *9]
    body: !bytes "{\"query\": \"mutation { touch }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &88 {slot: A, statement: &90 {Sql: [[SELECT touched FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &94 {Rows: {columns: [touched], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &89 {slot: A, statement: &95 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &91 {actor: A, label: 2323093942, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &92 {actor: A, label: 3274301023, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: *8
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &106
        - &93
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
    headers: [[host, !bytes "127.0.0.1:16563"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 51]], *9]
    body: !bytes "{\"query\": \"mutation { invoice }\"}"
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &113 {slot: A, statement: &117 {Sql: [[SELECT 1 FROM invoices WHERE order_id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: ["?column?"], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &114 {slot: A, statement: &125 {Sql: [['SELECT coalesce(max(number), 0) + 1 FROM invoices', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &118 {Rows: {columns: ["?column?"], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &115 {slot: A, statement: &126 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &116 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &119 {actor: A, label: 2335947811, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &120 {actor: A, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &121 {actor: A, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &122 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &11 [&123 {slot: A, request: POST /graphql, status: 201, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &124 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "1", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/graphql"
    headers: [[host, !bytes "127.0.0.1:16563"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], *9]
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
          clock: {start: 1798687476.8722115, length: 0.2749321460723877}
          changes: &33
          - *23
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [14539, 22952, 23839, 23934, 33025, 33785, 35239, 35345, 35463, 35841, 36247, 38117, 39211, 39243, 41303, 41925, 42163, 43805, 44873, 45997, 46151, 46343]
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
          clock: {start: 1798687477.179436, length: 0.3053717613220215}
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
            clock: {start: 1798687478.0202575, length: 0.3654670715332031}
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
            clock: {start: 1798687478.4744782, length: 0.33054375648498535}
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
              clock: {start: 1798687477.548131, length: 0.42151641845703125}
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
              clock: {start: 1798687478.9331253, length: 0.4374845027923584}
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
              clock: {start: 1798687479.4676352, length: 0.35850071907043457}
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
    follow_ups: &86
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*18, [&110 {file: server.py, line: 18, function: one, is_package: false}, &57 {file: server.py, line: 78, function: like, is_package: false}, &56 {file: server.py, line: 96, function: do_POST, is_package: false}]], [*19, [&58 {file: server.py, line: 79, function: like, is_package: false}, *56]]]
          naming_table: [[1425953286, *57], [2480167815, *58]]
        fix: Untried
  - operations: [[POST /graphql like, POST /graphql like], false]
    progress: &87 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
          clock: {start: 1798687479.936694, length: 0.34969210624694824}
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
          clock: {start: 1798687480.3378358, length: 0.24267315864562988}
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
            clock: {start: 1798687480.923013, length: 0.29642271995544434}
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
            clock: {start: 1798687481.2742977, length: 0.19083118438720703}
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
            clock: {start: 1798687482.096211, length: 0.29847192764282227}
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
              clock: {start: 1798687480.6306016, length: 0.266857385635376}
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
              clock: {start: 1798687481.5097926, length: 0.24369454383850098}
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
              clock: {start: 1798687481.7975824, length: 0.25574445724487305}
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
    follow_ups: *86
  - operations: [[POST /graphql touch, POST /graphql touch], false]
    progress: *87
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &103
        - *88
        - *89
        - {slot: B, statement: *90, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &96 {Rows: {columns: [touched], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &97 {Sql: [[UPDATE counters SET touched = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *75
        trace: &104 [&105 [{id: *91, position: 0, pauses_before: 0, is_uncontended: false}, 0], &214 [{id: *92, position: 0, pauses_before: 0, is_uncontended: false}, 1], &248 [&228 {id: &98 {actor: B, label: 2323093942, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &249 [&229 {id: &99 {actor: B, label: 3274301023, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798687482.525088, length: 0.315826416015625}
          changes: &100
          - *93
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
        steps: &101
        - &230 {slot: B, statement: *90, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *94, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &231 {slot: B, statement: *95, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *90, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *96, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *97, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *72
        trace: &102 [&235 [{id: *98, position: 0, pauses_before: 0, is_uncontended: false}, 0], &236 [{id: *99, position: 0, pauses_before: 0, is_uncontended: false}, 1], &217 [{id: *91, position: 1, pauses_before: 0, is_uncontended: true}, 2], &218 [{id: *92, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798687482.9042802, length: 0.32125163078308105}
          changes: *100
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
          steps: *101
          events: *72
          trace: *102
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798687483.704907, length: 0.3659071922302246}
            changes: *100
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
          steps: *103
          events: *75
          trace: *104
          reached: 0
          exchanges: *44
          endings: *32
          logs: {}
          state:
            clock: {start: 1798687484.1441643, length: 0.39984703063964844}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &107 {order: [A, B], pauses: [*92], swaps_workers: false}
            fault: null
            steps: &108
            - *88
            - *89
            - &225 {slot: B, statement: *90, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *94, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &226 {slot: B, statement: *95, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *84
            trace: &109 [*105, &240 [{id: *98, position: 1, pauses_before: 1, is_uncontended: false}, 2], &241 [{id: *99, position: 1, pauses_before: 1, is_uncontended: false}, 3], &221 [{id: *92, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687483.3110561, length: 0.3262441158294678}
              changes: *106
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *107
            fault: null
            steps: *108
            events: *84
            trace: *109
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687484.6031702, length: 0.3262495994567871}
              changes: *106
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
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*91, [*110, &111 {file: server.py, line: 86, function: touch, is_package: false}, *56]], [*92, [&112 {file: server.py, line: 87, function: touch, is_package: false}, *56]]]
          naming_table: [[2323093942, *111], [3274301023, *112]]
        fix: Untried
  - operations: [[POST /graphql invoice, POST /graphql invoice], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &130
        - *113
        - *114
        - *115
        - *116
        - {slot: B, statement: *117, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &135 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &131 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &132
        - &136 [{id: *119, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &137 [{id: *120, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &152 [{id: *121, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *122, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &127 {actor: B, label: 2335947811, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &128 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &133 [*123, {slot: B, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &134 {A: *22, B: &129 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798687485.0375316, length: 0.3140265941619873}
          changes: [{table: *124, row: ["3", "1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: &162
        - {slot: B, statement: *117, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *125, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *118, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *126, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *117, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &163 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &164
        - [{id: *127, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &138 {actor: B, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &139 {actor: B, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *128, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *119, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *122, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &165 [&140 {slot: B, request: POST /graphql, status: 201, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}, {slot: A, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &166 {A: *129, B: *22}
        logs: {}
        state:
          clock: {start: 1798687485.4099896, length: 0.1944742202758789}
          changes: [{table: *124, row: ["4", "1", "1"], count: 1}]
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
          steps: *130
          events: *131
          trace: *132
          reached: 0
          exchanges: *133
          endings: *134
          logs: {}
          state:
            clock: {start: 1798687486.042235, length: 0.23942041397094727}
            changes: [{table: *124, row: ["8", "1", "1"], count: 1}]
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
          steps: *130
          events: *131
          trace: *132
          reached: 0
          exchanges: *133
          endings: *134
          logs: {}
          state:
            clock: {start: 1798687486.9917696, length: 0.290210485458374}
            changes: [{table: *124, row: ["15", "1", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &141 {order: [A, B], pauses: [*121], swaps_workers: false}
            fault: null
            steps: &142
            - *113
            - *114
            - {slot: A, statement: *126, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &148 {Error: {message: duplicate key value violates unique constraint "invoices_number_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &146 {slot: B, statement: *117, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &147 {slot: B, statement: *125, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &158 {slot: B, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *135
            - {slot: A, statement: &149 {Sql: [[ROLLBACK TO "_pg3_2", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &157 {slot: A, statement: *125, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &150 {Rows: {columns: ["?column?"], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &159 {slot: A, statement: &151 {Sql: [['INSERT INTO invoices (order_id, number) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *116
            events: &143 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace: &144
            - *136
            - *137
            - [&153 {id: *127, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&154 {id: *138, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&155 {id: *139, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&160 {id: *128, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&161 {id: *121, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: {actor: A, label: 2485412619, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: A, label: 4210345266, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: A, label: 3199504364, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&156 {id: *122, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: &145 [*123, *140]
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687485.6306949, length: 0.3686978816986084}
              changes:
              - table: *124
                row: ["5", "1", "1"]
                count: 1
              - table: *124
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
          - plan: *141
            fault: null
            steps: *142
            events: *143
            trace: *144
            reached: 1
            exchanges: *145
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687486.3343494, length: 0.3019137382507324}
              changes:
              - table: *124
                row: ["11", "1", "2"]
                count: 1
              - table: *124
                row: ["9", "1", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          - plan: *141
            fault: null
            steps: *142
            events: *143
            trace: *144
            reached: 1
            exchanges: *145
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687486.6726387, length: 0.27737975120544434}
              changes:
              - table: *124
                row: ["12", "1", "1"]
                count: 1
              - table: *124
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*122], swaps_workers: false}
            fault: null
            steps:
            - *113
            - *114
            - *115
            - *116
            - *146
            - *147
            - {slot: B, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *148, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *149, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *125, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *150, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *151, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *135
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *136
            - *137
            - *152
            - [*153, 4]
            - [*154, 5]
            - [*155, 6]
            - [*156, 3]
            - [{id: {actor: B, label: 2485412619, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: B, label: 4210345266, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: B, label: 3199504364, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *128, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *145
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687487.366108, length: 0.4079465866088867}
              changes:
              - table: *124
                row: ["16", "1", "1"]
                count: 1
              - table: *124
                row: ["18", "1", "2"]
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
            plan: {order: [A, B], pauses: [*120], swaps_workers: false}
            fault: null
            steps:
            - *113
            - *157
            - *146
            - *147
            - *158
            - *135
            - *159
            - *116
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *136
            - [*153, 2]
            - [*154, 3]
            - [*155, 4]
            - [*160, 5]
            - [{id: *120, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*161, 6]
            - [*156, 7]
            reached: 1
            exchanges: *145
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687501.331053, length: 0.23630285263061523}
              changes:
              - table: *124
                row: ["19", "1", "1"]
                count: 1
              - table: *124
                row: ["20", "1", "2"]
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
          steps: *162
          events: *163
          trace: *164
          reached: 0
          exchanges: *165
          endings: *166
          logs: {}
          state:
            clock: {start: 1798687507.1490686, length: 0.15394210815429688}
            changes: [{table: *124, row: ["24", "1", "1"], count: 1}]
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
          traces:
          - [*119, [*110, &167 {file: server.py, line: 43, function: invoice, is_package: false}, *56]]
          - [*120, [*110, &168 {file: server.py, line: 46, function: invoice, is_package: false}, *56]]
          - [*121, [&169 {file: server.py, line: 48, function: invoice, is_package: false}, *56]]
          naming_table: [[2335947811, *167], [4210345266, *168], [3199504364, *169]]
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
        - {slot: B, statement: *172, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &188 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &189 [&181 [{id: *173, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *174, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &177 {actor: B, label: 3604419748, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: *133
        endings: *134
        logs: {}
        state:
          clock: {start: 1798687487.8126, length: 0.20914769172668457}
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
        - {slot: A, statement: *172, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *118, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &179 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &180 [[{id: *177, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &182 {actor: B, label: 1625834722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *173, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: *165
        endings: *166
        logs: {}
        state:
          clock: {start: 1798687488.059044, length: 0.28107738494873047}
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
          exchanges: *165
          endings: *166
          logs: {}
          state:
            clock: {start: 1798687488.9333804, length: 0.29289793968200684}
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
            exchanges: &186 [{slot: A, request: POST /graphql, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *140]
            endings: *166
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 51594)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 96, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798687488.3882058, length: 0.46750974655151367}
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
            endings: *166
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 42522)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 96, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798687489.2633903, length: 0.3610355854034424}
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
      - Reference:
          plan: *40
          fault: null
          steps: *187
          events: *188
          trace: *189
          reached: 0
          exchanges: *133
          endings: *134
          logs: {}
          state:
            clock: {start: 1798687490.1297097, length: 0.19444918632507324}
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
            exchanges: [*123, {slot: B, request: POST /graphql, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
            endings: *134
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 39382)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 96, in do_POST\n    status = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798687489.6595483, length: 0.4453892707824707}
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
          traces: [[*173, [*110, &193 {file: server.py, line: 23, function: register, is_package: false}, *56]], [*174, [&194 {file: server.py, line: 25, function: register, is_package: false}, *56]]]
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
          clock: {start: 1798687490.551661, length: 0.3058781623840332}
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
          clock: {start: 1798687490.906724, length: 0.20274710655212402}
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
            clock: {start: 1798687491.473579, length: 0.2643446922302246}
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
            clock: {start: 1798687491.7808912, length: 0.29346323013305664}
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
            clock: {start: 1798687492.688446, length: 0.29343366622924805}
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
              clock: {start: 1798687491.1564748, length: 0.28015923500061035}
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
              clock: {start: 1798687492.1367626, length: 0.23294448852539062}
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
              clock: {start: 1798687492.397616, length: 0.25780248641967773}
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
              clock: {start: 1798687493.058017, length: 0.3197176456451416}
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
    follow_ups: *86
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
          clock: {start: 1798687493.5568073, length: 0.24122357368469238}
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
          clock: {start: 1798687493.8387718, length: 0.22526884078979492}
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
            clock: {start: 1798687494.4773862, length: 0.3162848949432373}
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
            clock: {start: 1798687494.828767, length: 0.21870040893554688}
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
            clock: {start: 1798687495.6414676, length: 0.24831151962280273}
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
              clock: {start: 1798687494.1027699, length: 0.2912774085998535}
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
              clock: {start: 1798687495.091291, length: 0.19530820846557617}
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
              clock: {start: 1798687495.3172312, length: 0.29992008209228516}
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
              clock: {start: 1798687495.9910886, length: 0.28662633895874023}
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
              clock: {start: 1798687503.5847094, length: 0.1802365779876709}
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
              clock: {start: 1798687503.7969744, length: 0.1587531566619873}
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
    follow_ups: *86
  - operations: [[POST /graphql touch, 'POST /graphql like [deletes invoices]'], false]
    progress: &224 {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &220
        - *88
        - *89
        - *212
        - *213
        events: *75
        trace: &244 [*105, *214, *215, *216]
        reached: 0
        exchanges: *44
        endings: *32
        logs: {}
        state:
          clock: {start: 1798687496.4903927, length: 0.22864913940429688}
          changes: &219
          - *93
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
        - {slot: A, statement: *90, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *94, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *95, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *72
        trace: &245 [*66, *67, *217, *218]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798687496.7499511, length: 0.2175595760345459}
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
            plan: *107
            fault: null
            steps: *220
            events: *84
            trace: &246 [*105, *79, *80, *221]
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687497.0138028, length: 0.20390725135803223}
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
            trace: &247 [*66, [{id: *91, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *92, position: 1, pauses_before: 1, is_uncontended: false}, 3], *208]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687497.266905, length: 0.1902787685394287}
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
          clock: {start: 1798687497.7253246, length: 0.2637288570404053}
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
          clock: {start: 1798687498.0370111, length: 0.24820446968078613}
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
              clock: {start: 1798687498.3368378, length: 0.22415614128112793}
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
            plan: &253 {order: [B, A], pauses: [*99], swaps_workers: false}
            fault: null
            steps: *242
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *235
            - *206
            - *207
            - *243
            - &255 [{id: *99, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687498.5822504, length: 0.13532185554504395}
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
          clock: {start: 1798687498.9030864, length: 0.23081755638122559}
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
          clock: {start: 1798687499.1945171, length: 0.2354297637939453}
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
            plan: *107
            fault: null
            steps: *220
            events: *84
            trace: *246
            reached: 1
            exchanges: *44
            endings: *32
            logs: {}
            state:
              clock: {start: 1798687499.486617, length: 0.18825626373291016}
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
              clock: {start: 1798687499.7142487, length: 0.21990370750427246}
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
          clock: {start: 1798687500.1702456, length: 0.27509045600891113}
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
          clock: {start: 1798687500.500829, length: 0.25688934326171875}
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
              clock: {start: 1798687500.8224957, length: 0.25940752029418945}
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
              clock: {start: 1798687501.112533, length: 0.16431903839111328}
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
  independent: []
  aborted: null
