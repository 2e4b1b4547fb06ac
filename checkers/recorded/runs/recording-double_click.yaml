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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /login, POST /buy], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:29215"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [{slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'71d061503de718edf0f7ba8ed2f077e7'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &7 {actor: A, label: 1841982713, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &10 {name: sessions, columns: [{name: token, is_key: true, data_type: "", is_generated: false}, &4 {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.sessions, is_view: false}, row: ["71d061503de718edf0f7ba8ed2f077e7", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/buy"
    headers: [[host, !bytes "127.0.0.1:29215"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=71d061503de718edf0f7ba8ed2f077e7'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &21 {slot: A, statement: &26 {Sql: [[SELECT name FROM sessions WHERE token = $1, ["'71d061503de718edf0f7ba8ed2f077e7'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &27 {Rows: {columns: [name], first: ["'buyer1'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &22 {slot: A, statement: &28 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &38 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &23 {slot: A, statement: &39 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["4"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &24 {slot: A, statement: &29 {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &30 {actor: A, label: 4026285081, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &31 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &32 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &33 {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &34 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&35 {slot: A, request: POST /buy, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &36 {name: orders, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, *4], quoted: public.orders, is_view: false}, row: ["1", buyer1], count: 1}
        - &62 {table: &6 {name: products, columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "4"], count: 1}
        - &37 {table: *6, row: ["1", "5"], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /login, POST /login], false]
    progress: &78 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'c24abc9a5d58a2c2ca774c99606d6645'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'ac655c552d6b30f45871f2ff44a7dded'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&80 {id: &11 {actor: B, label: 1841982713, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &19 [*8, &12 {slot: B, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
        endings: &13 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798745483.9917076, length: 0.6485538482666016}
          changes:
          - table: *10
            row: [ac655c552d6b30f45871f2ff44a7dded, buyer1]
            count: 1
          - table: *10
            row: [c24abc9a5d58a2c2ca774c99606d6645, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12825, 15122, 17457, 27298, 34431, 36233, 36927, 37553, 37813, 39011, 39469, 39763, 40343, 40347, 40499, 41869, 42019, 42753, 43411, 43955, 45681, 46385]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'d7afda184655c32a1abd762dda57e32e'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'fc7bf7badec502557b12219f5d639a10'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &17 [&82 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &18 [*12, *8]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745484.776664, length: 0.7949554920196533}
          changes:
          - table: *10
            row: [d7afda184655c32a1abd762dda57e32e, buyer1]
            count: 1
          - table: *10
            row: [fc7bf7badec502557b12219f5d639a10, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'9bb46d7687880c457cbf0fe1a5a78ab4'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'0b8c02284b10cdbf65742ada6c62c4ba'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *16
          trace: *17
          reached: 0
          exchanges: *18
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745486.6957092, length: 0.6287269592285156}
            changes:
            - table: *10
              row: ["0b8c02284b10cdbf65742ada6c62c4ba", buyer1]
              count: 1
            - table: *10
              row: ["9bb46d7687880c457cbf0fe1a5a78ab4", buyer1]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'f963caef8b63824a1ce8cc987b7cf141'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'8e2233b14076c7b841ad29946fd91937'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&96 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *19
            endings: *13
            logs: {}
            state:
              clock: {start: 1798745485.721247, length: 0.7634336948394775}
              changes:
              - table: *10
                row: ["8e2233b14076c7b841ad29946fd91937", buyer1]
                count: 1
              - table: *10
                row: [f963caef8b63824a1ce8cc987b7cf141, buyer1]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /buy, POST /buy], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &53
        - *21
        - *22
        - *23
        - *24
        - *25
        - &57 {slot: B, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *27, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *28, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &40 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &41 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["3"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &55
        - &60 [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &69 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &70 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &79 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &42 {actor: B, label: 4026285081, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &43 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &44 {actor: B, label: 586979730, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &45 {actor: B, label: 525263847, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &46 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &56 [*35, &47 {slot: B, request: POST /buy, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745487.5327551, length: 0.8582897186279297}
          changes:
          - {table: *36, row: ["3", buyer1], count: 1}
          - {table: *36, row: ["4", buyer1], count: 1}
          - &48 {table: *6, row: ["1", "3"], count: 1}
          - *37
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: &49
        - {slot: B, statement: *26, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *27, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *28, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *39, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *27, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *28, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *40, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *41, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &51
        - [{id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *43, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *44, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&83 {id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&84 {id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&85 {id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&86 {id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&87 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &52 [*47, *35]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745488.5144296, length: 0.7685494422912598}
          changes:
          - {table: *36, row: ["5", buyer1], count: 1}
          - {table: *36, row: ["6", buyer1], count: 1}
          - *48
          - *37
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *52
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745490.2099922, length: 0.3491983413696289}
            changes:
            - {table: *36, row: ["10", buyer1], count: 1}
            - {table: *36, row: ["9", buyer1], count: 1}
            - *48
            - *37
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745490.6769097, length: 0.6251466274261475}
            changes:
            - {table: *36, row: ["11", buyer1], count: 1}
            - {table: *36, row: ["12", buyer1], count: 1}
            - *48
            - *37
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &63 {order: [A, B], pauses: [*32], swaps_workers: false}
            fault: null
            steps: &64
            - *21
            - *22
            - *23
            - *57
            - &67 {slot: B, statement: *28, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            - *59
            - *24
            - *25
            events: &65 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &66
            - *60
            - *61
            - [&71 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&72 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&73 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&74 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *56
            endings: *13
            logs: {}
            state:
              clock: {start: 1798745489.4115956, length: 0.7048120498657227}
              changes:
              - {table: *36, row: ["7", buyer1], count: 1}
              - {table: *36, row: ["8", buyer1], count: 1}
              - *62
              - *37
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *63
            fault: null
            steps: *64
            events: *65
            trace: *66
            reached: 1
            exchanges: *56
            endings: *13
            logs: {}
            state:
              clock: {start: 1798745491.485744, length: 0.5554447174072266}
              changes:
              - {table: *36, row: ["13", buyer1], count: 1}
              - {table: *36, row: ["14", buyer1], count: 1}
              - *62
              - *37
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *31, unaffected: []}]}
      - Schedule:
          run:
            plan: &95 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *21
            - *22
            - *23
            - *24
            - *25
            - *57
            - *67
            - *68
            - *58
            - *59
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *60
            - *61
            - *69
            - *70
            - [*71, 5]
            - [*72, 6]
            - [*73, 7]
            - &97 [*74, 4]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *56
            endings: *13
            logs: {}
            state:
              clock: {start: 1798745492.1394668, length: 0.5922088623046875}
              changes:
              - {table: *36, row: ["15", buyer1], count: 1}
              - {table: *36, row: ["16", buyer1], count: 1}
              - *62
              - *37
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
          traces: [[*31, [&76 {file: shop.py, line: 254, function: post_buy, is_package: false}, &75 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*32, [&77 {file: shop.py, line: 255, function: post_buy, is_package: false}, *75]]]
          naming_table: [[1062175547, *76], [586979730, *77]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 3, errors: []}}]}
  - operations: [[POST /buy, POST /login], false]
    progress: *78
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps:
        - *21
        - *22
        - *23
        - *24
        - *25
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'23beb51bdaa50176536797941fdb82e5'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace:
        - *60
        - *61
        - *69
        - *70
        - *79
        - [*80, 5]
        reached: 0
        exchanges: &98 [*35, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745494.3629344, length: 0.45357632637023926}
          changes:
          - {table: *36, row: ["20", buyer1], count: 1}
          - *62
          - *37
          - table: *10
            row: ["23beb51bdaa50176536797941fdb82e5", buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'c2d8ed3ab633f0342a54f40834670b5f'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *81
        - &88 {slot: A, statement: *28, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: A, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: A, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &92 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &93
        - *82
        - [*83, 1]
        - [*84, 2]
        - [*85, 3]
        - [*86, 4]
        - [*87, 5]
        reached: 0
        exchanges: &94 [*12, *35]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798745493.7670307, length: 0.560868501663208}
          changes:
          - {table: *36, row: ["19", buyer1], count: 1}
          - *62
          - *37
          - table: *10
            row: [c2d8ed3ab633f0342a54f40834670b5f, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'f08ffd40069e1c73b1692f3922ba2bef'", "'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *81
          - *88
          - *89
          - *90
          - *91
          events: *92
          trace: *93
          reached: 0
          exchanges: *94
          endings: *13
          logs: {}
          state:
            clock: {start: 1798745495.69013, length: 0.611438512802124}
            changes:
            - {table: *36, row: ["22", buyer1], count: 1}
            - *62
            - *37
            - table: *10
              row: [f08ffd40069e1c73b1692f3922ba2bef, buyer1]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *95
            fault: null
            steps:
            - *21
            - *22
            - *23
            - *24
            - *25
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'b0500018c39d32d4222c73f49572e080'", "'buyer1'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *60
            - *61
            - *69
            - *70
            - [*96, 5]
            - *97
            reached: 1
            exchanges: *98
            endings: *13
            logs: {}
            state:
              clock: {start: 1798745494.9689434, length: 0.6493604183197021}
              changes:
              - {table: *36, row: ["21", buyer1], count: 1}
              - *62
              - *37
              - table: *10
                row: [b0500018c39d32d4222c73f49572e080, buyer1]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
