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
    headers: &2 [[host, !bytes "127.0.0.1:19792"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 48]], &9 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
        - &273
          table: *1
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
    headers: [[host, !bytes "127.0.0.1:19792"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 49]], *9]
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
    headers: [[host, !bytes "127.0.0.1:19792"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 51]], *9]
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
    headers: [[host, !bytes "127.0.0.1:19792"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], *9]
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
          clock: {start: 1798755446.1436086, length: 0.21113109588623047}
          changes: &33
          - *23
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [13009, 14866, 15513, 25052, 32971, 33091, 33155, 34907, 37767, 38003, 39091, 39301, 39487, 40821, 41229, 41833, 41839, 41891, 45281, 45393, 45449, 46713]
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
          clock: {start: 1798755446.3781438, length: 0.24640226364135742}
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
            clock: {start: 1798755447.0165656, length: 0.29010820388793945}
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
            clock: {start: 1798755447.3605354, length: 0.19183802604675293}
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
            clock: {start: 1798755448.2804637, length: 0.3325192928314209}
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
              clock: {start: 1798755446.7354748, length: 0.2561523914337158}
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
              clock: {start: 1798755447.622631, length: 0.23946738243103027}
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
              clock: {start: 1798755447.887782, length: 0.367307186126709}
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
              clock: {start: 1798755448.6888967, length: 0.16113781929016113}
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
          clock: {start: 1798755448.883686, length: 0.17411136627197266}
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
          clock: {start: 1798755449.095648, length: 0.21782827377319336}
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
            clock: {start: 1798755449.7201378, length: 0.2387986183166504}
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
            clock: {start: 1798755449.9971185, length: 0.21557044982910156}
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
            clock: {start: 1798755450.6705835, length: 0.2576444149017334}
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
              clock: {start: 1798755449.355977, length: 0.327329158782959}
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
              clock: {start: 1798755450.2791967, length: 0.1969749927520752}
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
              clock: {start: 1798755450.5045166, length: 0.13683724403381348}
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
          clock: {start: 1798755451.0129778, length: 0.21304774284362793}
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
          clock: {start: 1798755451.2669225, length: 0.17698287963867188}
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
            clock: {start: 1798755451.626665, length: 0.12943816184997559}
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
            clock: {start: 1798755451.7752032, length: 0.14458060264587402}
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
            clock: {start: 1798755452.5489182, length: 0.17923903465270996}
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
              clock: {start: 1798755451.455294, length: 0.13460707664489746}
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
              clock: {start: 1798755451.94353, length: 0.18419981002807617}
              changes: *107
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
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
              clock: {start: 1798755452.1634793, length: 0.2071232795715332}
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
        - &256 [{id: *123, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&271 {id: &128 {actor: B, label: 2335947811, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&272 {id: &129 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &134 [*124, {slot: B, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &135 {A: *22, B: &130 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798755452.780551, length: 0.20831775665283203}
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
        - &274 {slot: B, statement: *118, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &275 {slot: B, statement: *126, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *119, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &276 {slot: B, statement: *127, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &277 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &164 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &165
        - &278 [{id: *128, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &279 [{id: &139 {actor: B, label: 4210345266, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &280 [{id: &140 {actor: B, label: 3199504364, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &281 [{id: *129, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&260 {id: *120, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &261 [{id: *123, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &166 [&141 {slot: B, request: POST /graphql, status: 201, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}, {slot: A, request: POST /graphql, status: 400, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: []}]
        endings: &167 {A: *130, B: *22}
        logs: {}
        state:
          clock: {start: 1798755453.0098999, length: 0.19202399253845215}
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
            clock: {start: 1798755453.4874668, length: 0.2033982276916504}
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
            clock: {start: 1798755454.3011203, length: 0.1207432746887207}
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
              clock: {start: 1798755453.2306626, length: 0.22957396507263184}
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
              clock: {start: 1798755453.7107282, length: 0.15777015686035156}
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
              clock: {start: 1798755453.9003139, length: 0.19798874855041504}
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
            plan: &267 {order: [A, B], pauses: [*123], swaps_workers: false}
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
            - &269 [*157, 3]
            - [{id: {actor: B, label: 2485412619, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: {actor: B, label: 4210345266, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: B, label: 3199504364, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *129, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *146
            endings: *32
            logs: {}
            state:
              clock: {start: 1798755454.702812, length: 0.26952385902404785}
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
              clock: {start: 1798755462.1873932, length: 0.10289597511291504}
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
            clock: {start: 1798755466.3045208, length: 0.08288383483886719}
            changes: [{table: *125, row: ["37", "1", "1"], count: 1}]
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
          clock: {start: 1798755455.032629, length: 0.18413925170898438}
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
          clock: {start: 1798755455.2440884, length: 0.2056281566619873}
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
            clock: {start: 1798755455.8101192, length: 0.15944886207580566}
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 60014)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798755455.4737399, length: 0.3198208808898926}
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 60038)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798755455.992567, length: 0.3376336097717285}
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
            clock: {start: 1798755456.6718538, length: 0.13708162307739258}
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
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 41074)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 25, in register\n    db.execute(\"INSERT INTO users VALUES ('ann')\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UniqueViolation: duplicate key value violates unique constraint \"users_pkey\"\nDETAIL:  Key (name)=(ann) already exists.\n----------------------------------------\n"
            state:
              clock: {start: 1798755456.3708124, length: 0.28505659103393555}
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
          clock: {start: 1798755457.059294, length: 0.16921043395996094}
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
          clock: {start: 1798755456.855076, length: 0.17759084701538086}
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
            clock: {start: 1798755457.4152608, length: 0.0912477970123291}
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
            clock: {start: 1798755457.5266442, length: 0.09444260597229004}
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
            clock: {start: 1798755458.5045066, length: 0.10093569755554199}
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
              clock: {start: 1798755457.2632937, length: 0.14047622680664062}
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
              clock: {start: 1798755457.6656644, length: 0.1396012306213379}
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
              clock: {start: 1798755457.828627, length: 0.12364792823791504}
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
              clock: {start: 1798755458.6355195, length: 0.1334378719329834}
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
          clock: {start: 1798755458.920774, length: 0.12805485725402832}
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
          clock: {start: 1798755458.8026037, length: 0.09823727607727051}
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
            clock: {start: 1798755459.177558, length: 0.09002399444580078}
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
            clock: {start: 1798755459.2861195, length: 0.08597874641418457}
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
            clock: {start: 1798755460.2845101, length: 0.08673739433288574}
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
              clock: {start: 1798755459.0725486, length: 0.09665584564208984}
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
              clock: {start: 1798755459.3851597, length: 0.09973478317260742}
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
              clock: {start: 1798755459.5008912, length: 0.09952664375305176}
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
              clock: {start: 1798755460.3895469, length: 0.0933234691619873}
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
            - &243 [&289 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *208
            - [&211 {id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798755464.144807, length: 0.08946490287780762}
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
            - &287 [*209, 3]
            - &288 [*210, 4]
            - [*211, 2]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798755464.2509902, length: 0.08970403671264648}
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
          clock: {start: 1798755460.6019344, length: 0.09633111953735352}
          changes: &219
          - *94
          - &257
            table: *1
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
        - &258 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *64, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &259 {slot: B, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *91, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *95, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *96, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *72
        trace: &245 [*66, *67, *217, *218]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755460.4982796, length: 0.08466291427612305}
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
              clock: {start: 1798755460.713436, length: 0.09465813636779785}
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
              clock: {start: 1798755460.8215928, length: 0.08705854415893555}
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
          clock: {start: 1798755461.0270405, length: 0.0892179012298584}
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
        - [&282 {id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755460.9319742, length: 0.08608174324035645}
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
              clock: {start: 1798755461.1299262, length: 0.09456634521484375}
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
              clock: {start: 1798755461.2347364, length: 0.0910959243774414}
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
          clock: {start: 1798755461.4347632, length: 0.08641576766967773}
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
          clock: {start: 1798755461.343857, length: 0.08164787292480469}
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
              clock: {start: 1798755461.5374618, length: 0.09928297996520996}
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
              clock: {start: 1798755461.6472533, length: 0.0942537784576416}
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
          clock: {start: 1798755461.8775673, length: 0.08454275131225586}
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
          clock: {start: 1798755461.765056, length: 0.09495234489440918}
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
              clock: {start: 1798755461.975057, length: 0.09244799613952637}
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
              clock: {start: 1798755462.078302, length: 0.0926058292388916}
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
  - operations: [[POST /graphql invoice, 'POST /graphql like [deletes invoices]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &268
        - *114
        - *115
        - *116
        - *117
        - *212
        - *213
        events: *132
        trace:
        - *137
        - *138
        - *153
        - *256
        - [*61, 4]
        - [*62, 5]
        reached: 0
        exchanges: &270 [*124, *31]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755463.2703815, length: 0.08673858642578125}
          changes:
          - &262
            table: *1
            row: [likes, "2", "1"]
            count: -1
          - *257
          - table: *125
            row: ["24", "1", "1"]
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
        steps: &263
        - *258
        - *259
        - {slot: A, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *127, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &264 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &265
        - *66
        - *67
        - [*260, 2]
        - [{id: *121, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *122, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *261
        reached: 0
        exchanges: &266 [*31, *124]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755463.1725678, length: 0.08839225769042969}
          changes:
          - *262
          - *257
          - table: *125
            row: ["23", "1", "1"]
            count: 1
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
          steps: *263
          events: *264
          trace: *265
          reached: 0
          exchanges: *266
          endings: *32
          logs: {}
          state:
            clock: {start: 1798755463.469623, length: 0.09200930595397949}
            changes:
            - *262
            - *257
            - table: *125
              row: ["26", "1", "1"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *267
            fault: null
            steps: *268
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *137
            - *138
            - *153
            - [*53, 4]
            - [*54, 5]
            - *269
            reached: 1
            exchanges: *270
            endings: *32
            logs: {}
            state:
              clock: {start: 1798755463.3775685, length: 0.08051347732543945}
              changes:
              - *262
              - *257
              - table: *125
                row: ["25", "1", "1"]
                count: 1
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
          count: 1
    follow_ups: []
  - operations: [['POST /graphql like [deletes invoices]', POST /graphql invoice], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &283
        - *13
        - *14
        - *15
        - {slot: B, statement: *118, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *126, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *119, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *127, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &284 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &285
        - *45
        - *52
        - *227
        - [*271, 3]
        - [{id: *139, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *140, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [*272, 6]
        reached: 0
        exchanges: &286 [*21, *141]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755463.695575, length: 0.0912621021270752}
          changes:
          - *23
          - *273
          - table: *125
            row: ["28", "1", "1"]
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
        steps:
        - *274
        - *275
        - *276
        - *277
        - *232
        - *233
        - *234
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - *278
        - *279
        - *280
        - *281
        - [*68, 4]
        - [*69, 5]
        - [*282, 6]
        reached: 0
        exchanges: &290 [*141, *21]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798755463.5782385, length: 0.1077723503112793}
          changes:
          - *23
          - *273
          - table: *125
            row: ["27", "1", "1"]
            count: 1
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
          steps: *283
          events: *284
          trace: *285
          reached: 0
          exchanges: *286
          endings: *32
          logs: {}
          state:
            clock: {start: 1798755463.9166715, length: 0.09248971939086914}
            changes:
            - *23
            - *273
            - table: *125
              row: ["30", "1", "1"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*140], swaps_workers: false}
            fault: null
            steps:
            - *274
            - *275
            - *276
            - *232
            - *233
            - *234
            - *277
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Ended: B}]
            trace:
            - *278
            - *279
            - *287
            - *288
            - [*289, 5]
            - [{id: *140, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *129, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *290
            endings: *32
            logs: {}
            state:
              clock: {start: 1798755463.8052049, length: 0.10112476348876953}
              changes:
              - *23
              - *273
              - table: *125
                row: ["29", "1", "1"]
                count: 1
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
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
