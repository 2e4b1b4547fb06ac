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
  recording: {requests: 6, writing: 5, merged: 0, filtered: 3, checked: &87 [POST /orders/*/cancel, POST /orders/*/cancel (last)], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:14695"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
    uri: "/like"
    headers: &4 [[host, !bytes "127.0.0.1:14695"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI2NzNmZTZiNGVhMDk4MzQ1YjRjZGY5MTNiZGUzMmRkMiIsICJleHAiOiAxNzk4NzQ5MDc2LjIyMDE3NDN9.UeuRWXptp9kvv_V0Ljw60APTFViXuqy5oPNT-C9u13Y'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[SELECT value FROM counters WHERE name = $1, ["'likes'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[UPDATE counters SET value = $1 WHERE name = $2, ["1", "'likes'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: {actor: A, label: 973577359, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 3908540590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [{slot: A, request: POST /like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &3 {name: counters, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: value, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: [likes, "0"], count: -1}, {table: *3, row: [likes, "1"], count: 1}]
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
      - &6 {slot: A, statement: {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &8 [[{id: {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 196906274, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &9 {name: order_lines, columns: [{name: order_id, is_key: false, data_type: "", is_generated: false}, {name: units, is_key: false, data_type: "", is_generated: false}], quoted: public.order_lines, is_view: false}, row: ["1", "2"], count: 1}, {table: &10 {name: orders, columns: [&11 {name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["1", buyer1], count: 1}]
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
      - *6
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *7
      events: []
      trace: *8
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [50]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *9, row: ["2", "2"], count: 1}, {table: *10, row: ["2", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders/1/cancel"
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
      - &16 {slot: A, statement: &18 {Sql: [[SELECT units FROM order_lines WHERE order_id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [units], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &17 {slot: A, statement: &24 {Sql: [[DELETE FROM orders WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &25 {Sql: [[UPDATE products SET stock = stock + $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &15 [[{id: &19 {actor: A, label: 2317370929, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &20 {actor: A, label: 2896341151, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &21 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&22 {slot: A, request: POST /orders/1/cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &23
        - &44 {table: *9, row: ["1", "2"], count: -1}
        - &45 {table: *10, row: ["1", buyer1], count: -1}
        - &46 {table: &12 {name: products, columns: [*11, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "5"], count: -1}
        - {table: *12, row: ["1", "7"], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders/2/cancel"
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
      - &60 {slot: A, statement: &62 {Sql: [[SELECT units FROM order_lines WHERE order_id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &61 {slot: A, statement: &66 {Sql: [[DELETE FROM orders WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *14
      events: []
      trace: *15
      reached: 0
      exchanges: [&63 {slot: A, request: POST /orders/2/cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &64
        - &79 {table: *9, row: ["2", "2"], count: -1}
        - &80 {table: *10, row: ["2", buyer1], count: -1}
        - &81 {table: *12, row: ["1", "7"], count: -1}
        - &47 {table: *12, row: ["1", "9"], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /orders/*/cancel, POST /orders/*/cancel], false]
    progress: &59 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - *16
        - *17
        - *14
        - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &26 {Rows: {columns: [units], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &38 [&32 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], &33 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1], &90 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 2], &91 [{id: &27 {actor: B, label: 2317370929, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &34 [*22, {slot: B, request: POST /orders/1/cancel, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &35 {A: &29 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &28 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745487.3087704, length: 0.768751859664917}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [12982, 14595, 17904, 24942, 32903, 33899, 34463, 34709, 35153, 36483, 37329, 37331, 37665, 37877, 39803, 43001, 43845, 43851, 44257, 45563, 46731, 46841]
          delay_queues: []
          has_unread_keys: false
      - plan: &65 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *25, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &68 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &69 [&94 [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0], &95 [{id: &40 {actor: B, label: 2896341151, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], &96 [{id: &41 {actor: B, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &97 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&43 {slot: B, request: POST /orders/1/cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /orders/1/cancel, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &70 {A: *28, B: *29}
        logs: {}
        state:
          clock: {start: 1798745488.1930363, length: 0.665656328201294}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps: *31
            events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &74 [*32, *33, &100 [&39 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3], &103 [&42 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798745488.9196098, length: 0.5155599117279053}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *36
          fault: null
          steps: *31
          events: *37
          trace: *38
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798745490.1915138, length: 0.15549445152282715}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps: &49
            - *16
            - {slot: A, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &76 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: B, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &51
            - *32
            - [*39, 2]
            - [&101 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&102 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*42, 5]
            reached: 1
            exchanges: &52 [*22, *43]
            endings: &53 {A: *29, B: *29}
            logs: {}
            state:
              clock: {start: 1798745489.5312333, length: 0.5131604671478271}
              changes: &54
              - *44
              - *45
              - *46
              - *47
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745490.426799, length: 0.4211239814758301}
              changes: *54
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745490.9294899, length: 0.46758389472961426}
              changes: *54
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &85 {Window: [[race, 2], {opener: *19, unaffected: []}]}
    follow_ups: &86
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*19, [&56 {file: shop.py, line: 279, function: post_cancel, is_package: false}, &55 {file: shop.py, line: 178, function: dispatch, is_package: false}]]
          - [*20, [&57 {file: shop.py, line: 282, function: post_cancel, is_package: false}, *55]]
          - [*21, [&58 {file: shop.py, line: 283, function: post_cancel, is_package: false}, *55]]
          naming_table: [[2317370929, *56], [2896341151, *57], [842425575, *58]]
        fix: Untried
  - operations: [[POST /orders/*/cancel (last), POST /orders/*/cancel (last)], false]
    progress: *59
    background_tables: []
    evidence:
      serial:
      - plan: *36
        fault: null
        steps: &72
        - *60
        - *61
        - *14
        - {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *37
        trace: *38
        reached: 0
        exchanges: &75 [*63, {slot: B, request: POST /orders/2/cancel, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *35
        logs: {}
        state:
          clock: {start: 1798745491.8374941, length: 0.4701223373413086}
          changes: *64
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: *65
        fault: null
        steps:
        - &92 {slot: B, statement: *62, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *66, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *67
        - {slot: A, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *68
        trace: *69
        reached: 0
        exchanges: [&78 {slot: B, request: POST /orders/2/cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /orders/2/cancel, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *70
        logs: {}
        state:
          clock: {start: 1798745492.3977726, length: 0.6072287559509277}
          changes: *64
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *71
            fault: null
            steps: *72
            events: *73
            trace: *74
            reached: 1
            exchanges: *75
            endings: *35
            logs: {}
            state:
              clock: {start: 1798745493.135922, length: 0.5060141086578369}
              changes: *64
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *36
          fault: null
          steps: *72
          events: *37
          trace: *38
          reached: 0
          exchanges: *75
          endings: *35
          logs: {}
          state:
            clock: {start: 1798745494.3649235, length: 0.32221078872680664}
            changes: *64
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *48
            fault: null
            steps: &82
            - *60
            - {slot: A, statement: *66, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *76, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &88 {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: B, statement: *66, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *77
            - *14
            events: *50
            trace: *51
            reached: 1
            exchanges: &83 [*63, *78]
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745493.7564847, length: 0.5674657821655273}
              changes: &84
              - *79
              - *80
              - {table: *12, row: ["1", "11"], count: 1}
              - *81
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *48
            fault: null
            steps: *82
            events: *50
            trace: *51
            reached: 1
            exchanges: *83
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745494.755092, length: 0.541820764541626}
              changes: *84
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          - plan: *48
            fault: null
            steps: *82
            events: *50
            trace: *51
            reached: 1
            exchanges: *83
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745495.4145002, length: 0.7163581848144531}
              changes: *84
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *85
    follow_ups: *86
  - operations: [*87, false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [1, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *36
        fault: null
        steps: &99
        - *16
        - *17
        - *14
        - *88
        - *89
        - *77
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - *32
        - *33
        - *90
        - *91
        - [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &104 [*22, *78]
        endings: *53
        logs: {}
        state:
          clock: {start: 1798745498.7805624, length: 0.39120054244995117}
          changes: &98
          - *44
          - *79
          - *45
          - *80
          - *46
          - *47
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      - plan: *65
        fault: null
        steps: &105
        - *92
        - *93
        - *67
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *94
        - *95
        - *96
        - *97
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &106 [*78, *22]
        endings: *53
        logs: {}
        state:
          clock: {start: 1798745497.9935606, length: 0.6670386791229248}
          changes: *98
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *71
            fault: null
            steps: *99
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *32
            - *33
            - *100
            - [*101, 4]
            - [*102, 5]
            - *103
            reached: 1
            exchanges: *104
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745499.3253176, length: 0.493314266204834}
              changes: *98
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*41], swaps_workers: false}
            fault: null
            steps: *105
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *94
            - *95
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *106
            endings: *53
            logs: {}
            state:
              clock: {start: 1798745500.7697039, length: 0.8380744457244873}
              changes: *98
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
