Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, counters, order_lines, orders, products, sessions, uploads, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], counters: ["1:name"], orders: ["1:id"], products: ["1:id"], sessions: ["1:token"], uploads: ["1:name"], users: ["1:name"]}
    cascading: [orders]
    neighbours: {order_lines: [orders], orders: [order_lines]}
    is_mutable: false
  recording: {requests: 4, writing: 3, merged: 0, filtered: 0, checked: [POST /restock, POST /orders, POST /take], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:24915"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: []
      events: []
      trace: []
      reached: 0
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/restock"
    headers: &4 [[host, !bytes "127.0.0.1:24915"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICIxODgzOTcyNDUzZTJjNjUzMjdmNTNkY2M0MjcxNmJkOSIsICJleHAiOiAxNzk4NzQ5MDk0LjIxMjU2MDd9.jeeXXMDFBJFwM_oL8GOurMhXAuxZQWVW4AsT9_4e6j8'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: [&9 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = stock + 10 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &11 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &3 {name: products, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "15"], count: 1}, &14 {table: *3, row: ["1", "5"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &23 {slot: A, statement: &24 {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &25 {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &26 {actor: A, label: 196906274, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [&8 {id: &27 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &28 {name: order_lines, columns: [{name: order_id, is_key: false, data_type: "", is_generated: false}, {name: units, is_key: false, data_type: "", is_generated: false}], quoted: public.order_lines, is_view: false}, row: ["1", "2"], count: 1}, {table: &29 {name: orders, columns: [*6, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["1", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/take"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &43 {slot: A, statement: &46 {Sql: [[SELECT name FROM users WHERE name = $1 FOR UPDATE, ["'buyer1'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &47 {Rows: {columns: [name], first: ["'buyer1'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &44 {slot: A, statement: &48 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &56 {Rows: {columns: [stock], first: ["15"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &45 {slot: A, statement: &57 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["14"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *7
      events: []
      trace: [[{id: &49 {actor: A, label: 3144987316, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &50 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &51 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [*8, 3]]
      reached: 0
      exchanges: [&54 {slot: A, request: POST /take, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &97 [&111 {table: *3, row: ["1", "14"], count: 1}, &55 {table: *3, row: ["1", "15"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - *9
        - &75 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [&107 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&78 {id: &15 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &21 [*12, &16 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798745503.3882856, length: 0.6049456596374512}
          changes: &18 [{table: *3, row: ["1", "25"], count: 1}, *14]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [14500, 18438, 23007, 29509, 34301, 34303, 35113, 36205, 36257, 36283, 36469, 36625, 36669, 36937, 39161, 39225, 42897, 42931, 43495, 44109, 44191, 46567]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &79 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &113 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [&80 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&118 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*16, *12]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745504.0527265, length: 0.4480905532836914}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&94 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *21
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745504.602514, length: 0.5591840744018555}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /orders, POST /orders], false]
    progress: {coverage: {run: [2, 1], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - *23
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - &40 {slot: B, statement: *24, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &42 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&52 {id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &31 {actor: B, label: 525263847, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &32 {actor: B, label: 196906274, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&53 {id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [51]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [52]}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745505.239229, length: 0.6097524166107178}
          changes:
          - {table: *28, row: ["3", "2"], count: 1}
          - {table: *28, row: ["4", "2"], count: 1}
          - {table: *29, row: ["3", buyer1], count: 1}
          - {table: *29, row: ["4", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps:
        - &34 {slot: B, statement: *24, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["5"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: *24, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["6"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &39
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&63 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&64 {id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [53]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [54]}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745505.925949, length: 0.763282299041748}
          changes:
          - {table: *28, row: ["5", "2"], count: 1}
          - {table: *28, row: ["6", "2"], count: 1}
          - {table: *29, row: ["5", buyer1], count: 1}
          - {table: *29, row: ["6", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps:
          - *34
          - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["9"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - *36
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["10"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          events: *38
          trace: *39
          reached: 0
          exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [57]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 48]}]
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745507.6115613, length: 0.656965970993042}
            changes:
            - {table: *28, row: ["10", "2"], count: 1}
            - {table: *28, row: ["9", "2"], count: 1}
            - {table: *29, row: ["10", buyer1], count: 1}
            - {table: *29, row: ["9", buyer1], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["7"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["8"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *7
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *42
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&72 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [55]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [56]}]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745506.8784478, length: 0.5983695983886719}
              changes:
              - {table: *28, row: ["7", "2"], count: 1}
              - {table: *28, row: ["8", "2"], count: 1}
              - {table: *29, row: ["7", buyer1], count: 1}
              - {table: *29, row: ["8", buyer1], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /take, POST /take], false]
    progress: &74 {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - *43
        - *44
        - *45
        - *7
        - &67 {slot: B, statement: *46, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &58 {Rows: {columns: [stock], first: ["14"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: &59 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["13"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - &70 [{id: *49, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &71 [{id: *50, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &76 [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &77 [*52, 3]
        - [&108 {id: &60 {actor: B, label: 3144987316, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&109 {id: &61 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&110 {id: &62 {actor: B, label: 586979730, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*53, 7]
        reached: 0
        exchanges: &73 [*54, &65 {slot: B, request: POST /take, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745509.2169304, length: 0.42119741439819336}
          changes: &66 [{table: *3, row: ["1", "13"], count: 1}, *55]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps:
        - &112 {slot: B, statement: *46, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *47, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &137 {slot: B, statement: *48, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *56, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &138 {slot: B, statement: *57, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - {slot: A, statement: *46, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *58, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &114 [{id: *60, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &115 [{id: *61, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &116 [{id: *62, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &117 [*63, 3]
        - [&81 {id: *49, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&82 {id: *50, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&83 {id: *51, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*64, 7]
        reached: 0
        exchanges: [*65, *54]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745509.7065861, length: 0.6096255779266357}
          changes: *66
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &93 {order: [A, B], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *44
            - *45
            - *67
            - *7
            - *68
            - *69
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *70
            - *71
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &95 [&103 {id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &96 [*72, 4]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *73
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745510.3751123, length: 0.5954113006591797}
              changes: *66
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /take, POST /restock], false]
    progress: *74
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps: &89
        - *43
        - *44
        - *45
        - *7
        - *75
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &91
        - *70
        - *71
        - *76
        - *77
        - [*78, 4]
        reached: 0
        exchanges: &92 [*54, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745513.7837043, length: 0.41344523429870605}
          changes: &84 [*55, {table: *3, row: ["1", "24"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: &85
        - *79
        - {slot: A, statement: *46, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &101 {Rows: {columns: [stock], first: ["25"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &102 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["24"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &86 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &87
        - *80
        - [*81, 1]
        - [*82, 2]
        - [*83, 3]
        - [*64, 4]
        reached: 0
        exchanges: &88 [*16, *54]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745513.1826375, length: 0.5376455783843994}
          changes: *84
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps: *85
          events: *86
          trace: *87
          reached: 0
          exchanges: *88
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745515.1611083, length: 0.6901276111602783}
            changes: *84
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: *92
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745515.9733658, length: 0.5628337860107422}
            changes: *84
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *93
            fault: null
            steps: &98
            - *43
            - *44
            - *45
            - *75
            - *7
            events: &99 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &100
            - *70
            - *71
            - [*94, 3]
            - *95
            - *96
            reached: 1
            exchanges: *92
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745514.3958926, length: 0.7119157314300537}
              changes: *97
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *93
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *92
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745516.6429918, length: 0.6921672821044922}
              changes: *97
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *50, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps: *89
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Ended: B}]
            trace:
            - *70
            - *71
            - *76
            - [*94, 4]
            - [*72, 3]
            reached: 1
            exchanges: *92
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745518.1896968, length: 0.5448362827301025}
              changes: *84
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: A, statement: *48, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *101, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: A, statement: *102, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace:
            - *70
            - [*94, 2]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*103, 3]
            - *96
            reached: 1
            exchanges: *92
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745524.3732944, length: 0.5569901466369629}
              changes: *84
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
          traces: [[*50, &141 [&105 {file: shop.py, line: 294, function: post_take, is_package: false}, &104 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*51, &142 [&106 {file: shop.py, line: 295, function: post_take, is_package: false}, *104]]]
          naming_table: &143 [[1062175547, *105], [586979730, *106]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 3, errors: []}}]}
  - operations: [[POST /restock, POST /take], false]
    progress: *74
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps: &120
        - *9
        - {slot: B, statement: *46, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *56, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &121 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &122
        - *107
        - [*108, 1]
        - [*109, 2]
        - [*110, 3]
        - [*53, 4]
        reached: 0
        exchanges: &123 [*12, *65]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745519.4719992, length: 0.48072361946105957}
          changes: &119 [*111, *14]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: &124
        - *112
        - &128 {slot: B, statement: *48, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &129 {slot: B, statement: {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["4"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - *113
        events: &125 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace: &126
        - *114
        - *115
        - *116
        - *117
        - [*118, 4]
        reached: 0
        exchanges: &127 [*65, *12]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745518.9067159, length: 0.477719783782959}
          changes: *119
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps: *120
          events: *121
          trace: *122
          reached: 0
          exchanges: *123
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745520.616148, length: 0.49484801292419434}
            changes: *119
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps: *124
          events: *125
          trace: *126
          reached: 0
          exchanges: *127
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745521.2246544, length: 0.5758719444274902}
            changes: *119
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &130 {order: [B, A], pauses: [*62], swaps_workers: false}
            fault: null
            steps: &131
            - *112
            - *128
            - *129
            - *113
            - *35
            events: &132 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
            trace: &133
            - *114
            - *115
            - [&135 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&139 {id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &140 [&136 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *127
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745520.056087, length: 0.4527115821838379}
              changes: &134 [{table: *3, row: ["1", "4"], count: 1}, *14]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *130
            fault: null
            steps: *131
            events: *132
            trace: *133
            reached: 1
            exchanges: *127
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745521.9969475, length: 0.4863600730895996}
              changes: *134
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *61, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*33], swaps_workers: false}
            fault: null
            steps: *124
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *114
            - *115
            - *116
            - [*135, 4]
            - [*136, 3]
            reached: 1
            exchanges: *127
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745523.4822083, length: 0.7073357105255127}
              changes: *119
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*61], swaps_workers: false}
            fault: null
            steps:
            - *112
            - *137
            - *113
            - *138
            - *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}]
            trace:
            - *114
            - [*135, 2]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*139, 3]
            - *140
            reached: 1
            exchanges: *127
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745525.1157413, length: 0.7084100246429443}
              changes: *119
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
          traces: [[*61, *141], [*62, *142]]
          naming_table: *143
        fix: Abandoned
  unchecked: []
  independent: []
  aborted: null
