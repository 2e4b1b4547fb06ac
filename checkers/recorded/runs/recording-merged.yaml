Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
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
  recording: {requests: 5, writing: 5, merged: 1, filtered: 0, checked: [POST /login, POST /orders, POST /restock, POST /orders (last)], left_out: [], invalid_pairs: 2, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:18680"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [{slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'22a8fb4891385fc37ec93812166ca326'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &15 {actor: A, label: 1841982713, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &18 {name: sessions, columns: [{name: token, is_key: true, data_type: "", is_generated: false}, &4 {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.sessions, is_view: false}, row: ["22a8fb4891385fc37ec93812166ca326", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders"
    headers: &5 [[host, !bytes "127.0.0.1:18680"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=22a8fb4891385fc37ec93812166ca326'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &6 {slot: A, statement: &29 {Sql: [[SELECT name FROM sessions WHERE token = $1, ["'22a8fb4891385fc37ec93812166ca326'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &30 {Rows: {columns: [name], first: ["'buyer1'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &31 {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &9 [&12 [{id: &32 {actor: A, label: 4026285081, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &33 {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &34 {actor: A, label: 196906274, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &35 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &10 {name: order_lines, columns: [{name: order_id, is_key: false, data_type: "", is_generated: false}, {name: units, is_key: false, data_type: "", is_generated: false}], quoted: public.order_lines, is_view: false}, row: ["1", "2"], count: 1}, {table: &11 {name: orders, columns: [&13 {name: id, is_key: true, data_type: "", is_generated: false}, *4], quoted: public.orders, is_view: false}, row: ["1", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders"
    headers: *5
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - *6
      - *7
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *8
      events: []
      trace: *9
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *10, row: ["2", "2"], count: 1}, {table: *11, row: ["2", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/restock"
    headers: *5
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - *6
      - &54 {slot: A, statement: &55 {Sql: [[UPDATE products SET stock = stock + 10 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*12, [{id: &56 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&58 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [&88 {table: &14 {name: products, columns: [*13, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "15"], count: 1}, &59 {table: *14, row: ["1", "5"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders"
    headers: *5
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - *6
      - *7
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *8
      events: []
      trace: *9
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [51]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *10, row: ["3", "2"], count: 1}, {table: *11, row: ["3", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /login, POST /login], false]
    progress: &53 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'8c2e155ec6511f67c37873930e8a1537'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'cb0b0485a3bf242728ac70d45106eb71'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&76 {id: &19 {actor: B, label: 1841982713, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &27 [*16, &20 {slot: B, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
        endings: &21 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798676354.2081277, length: 0.07533597946166992}
          changes:
          - table: *18
            row: ["8c2e155ec6511f67c37873930e8a1537", buyer1]
            count: 1
          - table: *18
            row: [cb0b0485a3bf242728ac70d45106eb71, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [12281, 14808, 18936, 24963, 32953, 33071, 34989, 35789, 36001, 38093, 38721, 38845, 39263, 39839, 41419, 42489, 42945, 43343, 43605, 44587, 45537, 45971]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'25947bb9bdcb2ac72f0de901de662b01'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'f199c14e3059a042a834d874d9b3876b'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &25 [&77 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &26 [*20, *16]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676354.2975888, length: 0.11161422729492188}
          changes:
          - table: *18
            row: ["25947bb9bdcb2ac72f0de901de662b01", buyer1]
            count: 1
          - table: *18
            row: [f199c14e3059a042a834d874d9b3876b, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'693d776266e2fb475298b4220191f544'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'35d2d9fb7e1e38e9d20a9aeee12d3fb0'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *21
          logs: {}
          state:
            clock: {start: 1798676354.6353374, length: 0.16278886795043945}
            changes:
            - table: *18
              row: ["35d2d9fb7e1e38e9d20a9aeee12d3fb0", buyer1]
              count: 1
            - table: *18
              row: ["693d776266e2fb475298b4220191f544", buyer1]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'7f0b69012903ace86a53d831fbdd0646'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'ea2a2fc9bd459944e211c0a30356c58e'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&85 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *27
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676354.4454808, length: 0.1763780117034912}
              changes:
              - table: *18
                row: ["7f0b69012903ace86a53d831fbdd0646", buyer1]
                count: 1
              - table: *18
                row: [ea2a2fc9bd459944e211c0a30356c58e, buyer1]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /orders, POST /orders], false]
    progress: &68 {coverage: {run: [2, 1], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *7
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["6"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &48 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *31, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["7"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &69 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &70
        - &51 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &75 [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&57 {id: &36 {actor: B, label: 4026285081, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &37 {actor: B, label: 525263847, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &38 {actor: B, label: 196906274, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [54]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [55]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676354.8581498, length: 0.21503615379333496}
          changes:
          - {table: *10, row: ["6", "2"], count: 1}
          - {table: *10, row: ["7", "2"], count: 1}
          - {table: *11, row: ["6", buyer1], count: 1}
          - {table: *11, row: ["7", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - &40 {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *31, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["8"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *31, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["9"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &47
        - &60 [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&78 {id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&79 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&80 {id: *35, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [56]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [57]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676355.1149056, length: 0.23483610153198242}
          changes:
          - {table: *10, row: ["8", "2"], count: 1}
          - {table: *10, row: ["9", "2"], count: 1}
          - {table: *11, row: ["8", buyer1], count: 1}
          - {table: *11, row: ["9", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps:
          - *40
          - *41
          - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["12"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          - *44
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["13"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 50]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 51]}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798676355.5127444, length: 0.1446075439453125}
            changes:
            - {table: *10, row: ["12", "2"], count: 1}
            - {table: *10, row: ["13", "2"], count: 1}
            - {table: *11, row: ["12", buyer1], count: 1}
            - {table: *11, row: ["13", buyer1], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *6
            - *7
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["10"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["11"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *8
            events: &72 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &73
            - *51
            - *52
            - [&66 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&86 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 48]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 49]}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676355.3739715, length: 0.12309598922729492}
              changes:
              - {table: *10, row: ["10", "2"], count: 1}
              - {table: *10, row: ["11", "2"], count: 1}
              - {table: *11, row: ["10", buyer1], count: 1}
              - {table: *11, row: ["11", buyer1], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /restock, POST /restock], false]
    progress: *53
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &65
        - *6
        - *54
        - *48
        - {slot: B, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [*51, &87 [{id: *56, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*57, 2], [{id: &61 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &67 [*58, &63 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676355.8789163, length: 0.15820670127868652}
          changes: &64 [{table: *14, row: ["1", "25"], count: 1}, *59]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - *40
        - {slot: B, statement: *55, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - &89 {slot: A, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [*60, [{id: *61, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*62, 2], [&91 {id: *56, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*63, *58]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676356.0744288, length: 0.198591947555542}
          changes: *64
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &95 {order: [A, B], pauses: [*56], swaps_workers: false}
            fault: null
            steps: *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*51, [*66, 2], [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 3], &96 [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *67
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676356.3128254, length: 0.1742854118347168}
              changes: *64
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /orders (last), POST /orders (last)], false]
    progress: *68
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *7
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["18"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - *48
        - *49
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["19"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *50
        events: *69
        trace: *70
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 56]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49, 57]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676356.7873397, length: 0.2928605079650879}
          changes:
          - {table: *10, row: ["18", "2"], count: 1}
          - {table: *10, row: ["19", "2"], count: 1}
          - {table: *11, row: ["18", buyer1], count: 1}
          - {table: *11, row: ["19", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - *40
        - *41
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["20"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *42
        - *43
        - *44
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["21"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        events: *46
        trace: *47
        reached: 0
        exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 48]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 49]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676357.1512604, length: 0.268294095993042}
          changes:
          - {table: *10, row: ["20", "2"], count: 1}
          - {table: *10, row: ["21", "2"], count: 1}
          - {table: *11, row: ["20", buyer1], count: 1}
          - {table: *11, row: ["21", buyer1], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps:
          - *40
          - *41
          - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["24"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          - *44
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["25"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 52]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 53]}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798676357.7411673, length: 0.1903524398803711}
            changes:
            - {table: *10, row: ["24", "2"], count: 1}
            - {table: *10, row: ["25", "2"], count: 1}
            - {table: *11, row: ["24", buyer1], count: 1}
            - {table: *11, row: ["25", buyer1], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *71
            fault: null
            steps:
            - *6
            - *7
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["22"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["23"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *8
            events: *72
            trace: *73
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 50]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 51]}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676357.464446, length: 0.22590303421020508}
              changes:
              - {table: *10, row: ["22", "2"], count: 1}
              - {table: *10, row: ["23", "2"], count: 1}
              - {table: *11, row: ["22", buyer1], count: 1}
              - {table: *11, row: ["23", buyer1], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /orders, POST /login], false]
    progress: *53
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *7
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["28"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'c952d4b957c62e84e078a9cd51f8e8a1'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace:
        - *51
        - *52
        - *74
        - *75
        - [*76, 4]
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 56]}, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676358.561472, length: 0.26319456100463867}
          changes:
          - {table: *10, row: ["28", "2"], count: 1}
          - {table: *11, row: ["28", buyer1], count: 1}
          - table: *18
            row: [c952d4b957c62e84e078a9cd51f8e8a1, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'9c538f552c67760e457c7c96bcc46f30'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - &81 {slot: A, statement: *31, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["29"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &83 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &84
        - *77
        - &90 [*62, 1]
        - [*78, 2]
        - [*79, 3]
        - [*80, 4]
        reached: 0
        exchanges: [*20, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50, 57]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676358.8747892, length: 0.2638983726501465}
          changes:
          - {table: *10, row: ["29", "2"], count: 1}
          - {table: *11, row: ["29", buyer1], count: 1}
          - table: *18
            row: ["9c538f552c67760e457c7c96bcc46f30", buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'6321c600c362fc0d962d4ac5e21efa01'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *81
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["31"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          events: *83
          trace: *84
          reached: 0
          exchanges: [*20, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [51, 49]}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798676359.4249966, length: 0.1897284984588623}
            changes:
            - {table: *10, row: ["31", "2"], count: 1}
            - {table: *11, row: ["31", buyer1], count: 1}
            - table: *18
              row: ["6321c600c362fc0d962d4ac5e21efa01", buyer1]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *6
            - *7
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["30"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'0ff683d916d2bc24134d53384b2e0607'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *51
            - *52
            - *74
            - [*85, 4]
            - [*86, 3]
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [51, 48]}, *20]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676359.189758, length: 0.19195818901062012}
              changes:
              - {table: *10, row: ["30", "2"], count: 1}
              - {table: *11, row: ["30", buyer1], count: 1}
              - table: *18
                row: ["0ff683d916d2bc24134d53384b2e0607", buyer1]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /restock, POST /login], false]
    progress: *53
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *54
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'ec0b0710314e9cad11da38b1d47caa53'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: [*51, *87, [*76, 2]]
        reached: 0
        exchanges: &97 [*58, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676360.118443, length: 0.20309686660766602}
          changes:
          - *88
          - *59
          - table: *18
            row: [ec0b0710314e9cad11da38b1d47caa53, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'1aa2de4b1b5099950ea7bd81c0ae1720'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - *89
        events: &92 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &93 [*77, *90, [*91, 2]]
        reached: 0
        exchanges: &94 [*20, *58]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798676360.3643644, length: 0.21074461936950684}
          changes:
          - *88
          - *59
          - table: *18
            row: ["1aa2de4b1b5099950ea7bd81c0ae1720", buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'69c2043577ada4eef0004a50b845a216'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *89
          events: *92
          trace: *93
          reached: 0
          exchanges: *94
          endings: *21
          logs: {}
          state:
            clock: {start: 1798676360.9135976, length: 0.1666722297668457}
            changes:
            - *88
            - *59
            - table: *18
              row: ["69c2043577ada4eef0004a50b845a216", buyer1]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *95
            fault: null
            steps:
            - *6
            - *54
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'b7b93782cdae9d0e349c5def21fd78f2'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*51, [*85, 2], *96]
            reached: 1
            exchanges: *97
            endings: *21
            logs: {}
            state:
              clock: {start: 1798676360.612421, length: 0.2707514762878418}
              changes:
              - *88
              - *59
              - table: *18
                row: [b7b93782cdae9d0e349c5def21fd78f2, buyer1]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
