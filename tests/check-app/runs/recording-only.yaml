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
    cascading: [orders]
    neighbours: {order_lines: [orders], orders: [order_lines]}
    is_mutable: false
  recording: {requests: 6, writing: 5, merged: 1, filtered: 3, checked: [POST /orders/*/cancel], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:20673"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/like"
    headers: &4 [[host, !bytes "127.0.0.1:20673"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI2NWQzZjYwZjQzMzlmNzFhOTM1NWZhZTMwZGFiNmZhMSIsICJleHAiOiAxNzk4Njc4Mzg3LjQzMjg1MDF9.Uk6w4lfftP_YQR20GOToDwkoefSaKDyoOTNZ240XjF0'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[SELECT value FROM counters WHERE name = $1, ["'likes'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [value], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[UPDATE counters SET value = $1 WHERE name = $2, ["1", "'likes'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: {actor: A, label: 973577359, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 3908540590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [{slot: A, request: POST /like, status: 200, location: null, is_dropped: false, body: []}]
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
      - &6 {slot: A, statement: {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["1"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &8 [[{id: {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 196906274, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49]}]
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
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["2"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *7
      events: []
      trace: *8
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [50]}]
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
      - &16 {slot: A, statement: &18 {Sql: [[SELECT units FROM order_lines WHERE order_id = $1, ["1"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [units], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &17 {slot: A, statement: &24 {Sql: [[DELETE FROM orders WHERE id = $1, ["1"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &25 {Sql: [[UPDATE products SET stock = stock + $1 WHERE id = 1, ["2"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &15 [[{id: &19 {actor: A, label: 2317370929, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &20 {actor: A, label: 2896341151, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &21 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&22 {slot: A, request: POST /orders/1/cancel, status: 200, location: null, is_dropped: false, body: []}]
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
      - {slot: A, statement: {Sql: [[SELECT units FROM order_lines WHERE order_id = $1, ["2"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[DELETE FROM orders WHERE id = $1, ["2"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *14
      events: []
      trace: *15
      reached: 0
      exchanges: [{slot: A, request: POST /orders/2/cancel, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: *9, row: ["2", "2"], count: -1}
        - {table: *10, row: ["2", buyer1], count: -1}
        - {table: *12, row: ["1", "7"], count: -1}
        - &47 {table: *12, row: ["1", "9"], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - cast: [[POST /orders/*/cancel, POST /orders/*/cancel], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - *16
        - *17
        - *14
        - {slot: B, statement: *18, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: &26 {Rows: {columns: [units], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &38 [&32 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], &33 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &27 {actor: B, label: 2317370929, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &34 [*22, {slot: B, request: POST /orders/1/cancel, status: 404, location: null, is_dropped: false, body: []}]
        endings: &35 {A: &29 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &28 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798674796.3350039, length: 0.3005070686340332}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [14603, 16359, 21704, 26166, 33525, 36087, 36929, 36945, 37113, 38873, 39091, 39543, 39829, 40483, 40705, 41137, 41435, 41781, 42767, 43027, 43787, 45991]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *18, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *24, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *25, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &40 {actor: B, label: 2896341151, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &41 {actor: B, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&43 {slot: B, request: POST /orders/1/cancel, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /orders/1/cancel, status: 404, location: null, is_dropped: false, body: []}]
        endings: {A: *28, B: *29}
        logs: {}
        state:
          clock: {start: 1798674796.7357883, length: 0.4216921329498291}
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
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps: *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*32, *33, [&39 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&42 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798674797.2512066, length: 0.6857485771179199}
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
            clock: {start: 1798674798.7096334, length: 0.45218777656555176}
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
            - {slot: A, statement: *24, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *24, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *25, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &51
            - *32
            - [*39, 2]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*42, 5]
            reached: 1
            exchanges: &52 [*22, *43]
            endings: &53 {A: *29, B: *29}
            logs: {}
            state:
              clock: {start: 1798674798.0370657, length: 0.5881476402282715}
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
              clock: {start: 1798674799.262, length: 0.437152624130249}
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
              clock: {start: 1798674799.7613933, length: 0.34232020378112793}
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
    follow_ups:
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*19, [&55 {file: shop.py, line: 91, function: sql, is_package: false}, &57 {file: shop.py, line: 279, function: post_cancel, is_package: false}, &56 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*20, [*55, &58 {file: shop.py, line: 282, function: post_cancel, is_package: false}, *56]]]
          naming_table: [[2317370929, *57], [2896341151, *58]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
