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
  recording: {requests: 5, writing: 5, merged: 2, filtered: 0, checked: [POST /login, POST /orders, POST /restock], left_out: [], invalid_pairs: 2, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:12539"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [{slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'8b8d4055f9bd784e09f57b687c3ad1ff'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &15 {actor: A, label: 1841982713, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &18 {name: sessions, columns: [{name: token, is_key: true, data_type: "", is_generated: false}, &4 {name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.sessions, is_view: false}, row: ["8b8d4055f9bd784e09f57b687c3ad1ff", buyer1], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/orders"
    headers: &5 [[host, !bytes "127.0.0.1:12539"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=8b8d4055f9bd784e09f57b687c3ad1ff'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &6 {slot: A, statement: &29 {Sql: [[SELECT name FROM sessions WHERE token = $1, ["'8b8d4055f9bd784e09f57b687c3ad1ff'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &30 {Rows: {columns: [name], first: ["'buyer1'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &31 {Sql: [[INSERT INTO orders (name) VALUES ($1), ["'buyer1'"]]]}, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["1"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &9 [&12 [{id: &32 {actor: A, label: 4026285081, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &33 {actor: A, label: 525263847, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &34 {actor: A, label: 196906274, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &35 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49]}]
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
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["2"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *8
      events: []
      trace: *9
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [50]}]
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
      - &54 {slot: A, statement: &55 {Sql: [[UPDATE products SET stock = stock + 10 WHERE id = 1, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*12, [{id: &56 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&58 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [&82 {table: &14 {name: products, columns: [*13, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "15"], count: 1}, &59 {table: *14, row: ["1", "5"], count: -1}]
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
      - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["3"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *8
      events: []
      trace: *9
      reached: 0
      exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [51]}]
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
  - cast: [[POST /login, POST /login], false]
    progress: &53 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'08c783eadf2c726129b6ca0c07d37152'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'d9e2cf2f054c55fa356cf18b58b30a32'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&70 {id: &19 {actor: B, label: 1841982713, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &27 [*16, &20 {slot: B, request: POST /login, status: 303, location: "/", is_dropped: false, body: []}]
        endings: &21 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798674796.7398968, length: 0.3473546504974365}
          changes:
          - table: *18
            row: ["08c783eadf2c726129b6ca0c07d37152", buyer1]
            count: 1
          - table: *18
            row: [d9e2cf2f054c55fa356cf18b58b30a32, buyer1]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [12168, 14856, 27084, 29094, 33287, 35177, 35533, 35859, 36175, 36671, 36831, 37275, 37749, 37799, 38115, 40263, 42393, 42511, 42889, 43035, 43511, 44859]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'c3e3e0cef54413bbe1aa888d85c73346'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'8d96edbdc3e48b03ef8c366fc4acd9e2'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &25 [&71 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &26 [*20, *16]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674797.161521, length: 0.41568422317504883}
          changes:
          - table: *18
            row: ["8d96edbdc3e48b03ef8c366fc4acd9e2", buyer1]
            count: 1
          - table: *18
            row: [c3e3e0cef54413bbe1aa888d85c73346, buyer1]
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
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'0ccd30cc67bf89c9dd33baf63099d5be'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'5507061e70144512c59a4d496685ebc0'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *21
          logs: {}
          state:
            clock: {start: 1798674798.2431233, length: 0.3709707260131836}
            changes:
            - table: *18
              row: ["0ccd30cc67bf89c9dd33baf63099d5be", buyer1]
              count: 1
            - table: *18
              row: ["5507061e70144512c59a4d496685ebc0", buyer1]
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
            - {slot: A, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'6fb9ef99a3e08daa1fcdf6f1b7bca070'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'4c74c46b902fd630e4cba4f175784436'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&79 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *27
            endings: *21
            logs: {}
            state:
              clock: {start: 1798674797.7247765, length: 0.44263243675231934}
              changes:
              - table: *18
                row: ["4c74c46b902fd630e4cba4f175784436", buyer1]
                count: 1
              - table: *18
                row: ["6fb9ef99a3e08daa1fcdf6f1b7bca070", buyer1]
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
  - cast: [[POST /orders, POST /orders], false]
    progress: {coverage: {run: [2, 1], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *7
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["5"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &48 {slot: B, statement: *29, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *30, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *31, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["6"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - &51 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&57 {id: &36 {actor: B, label: 4026285081, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &37 {actor: B, label: 525263847, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &38 {actor: B, label: 196906274, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [53]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, body: [54]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674798.784651, length: 0.63240647315979}
          changes:
          - {table: *10, row: ["5", "2"], count: 1}
          - {table: *10, row: ["6", "2"], count: 1}
          - {table: *11, row: ["5", buyer1], count: 1}
          - {table: *11, row: ["6", buyer1], count: 1}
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
        - &40 {slot: B, statement: *29, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *30, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *31, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["7"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *29, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *30, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *31, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["8"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &47
        - &60 [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&72 {id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&73 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&74 {id: *35, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, body: [55]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [56]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674799.4549727, length: 0.4282100200653076}
          changes:
          - {table: *10, row: ["7", "2"], count: 1}
          - {table: *10, row: ["8", "2"], count: 1}
          - {table: *11, row: ["7", buyer1], count: 1}
          - {table: *11, row: ["8", buyer1], count: 1}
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
          - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["11"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          - *44
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["12"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: [{slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 49]}, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 50]}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798674800.5075064, length: 0.48477768898010254}
            changes:
            - {table: *10, row: ["11", "2"], count: 1}
            - {table: *10, row: ["12", "2"], count: 1}
            - {table: *11, row: ["11", buyer1], count: 1}
            - {table: *11, row: ["12", buyer1], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *6
            - *7
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["9"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - {slot: B, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["10"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *8
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *51
            - *52
            - [&66 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&80 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [57]}, {slot: B, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 48]}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798674799.9491346, length: 0.48792099952697754}
              changes:
              - {table: *10, row: ["10", "2"], count: 1}
              - {table: *10, row: ["9", "2"], count: 1}
              - {table: *11, row: ["10", buyer1], count: 1}
              - {table: *11, row: ["9", buyer1], count: 1}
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
  - cast: [[POST /restock, POST /restock], false]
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
        - {slot: B, statement: *55, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [*51, &81 [{id: *56, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*57, 2], [{id: &61 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &67 [*58, &63 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674801.9780009, length: 0.49566197395324707}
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
        - {slot: B, statement: *55, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - &83 {slot: A, statement: *55, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [*60, [{id: *61, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*62, 2], [&85 {id: *56, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*63, *58]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674802.6032984, length: 0.678412675857544}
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
            plan: &89 {order: [A, B], pauses: [*56], swaps_workers: false}
            fault: null
            steps: *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*51, [*66, 2], [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 3], &90 [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *67
            endings: *21
            logs: {}
            state:
              clock: {start: 1798674803.3959944, length: 0.4570326805114746}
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
  - cast: [[POST /orders, POST /login], false]
    progress: *53
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *7
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["17"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'a196133f4b4a05dde0a80859c1c3b0bc'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace:
        - *51
        - *52
        - *68
        - *69
        - [*70, 4]
        reached: 0
        exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 55]}, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674805.1821206, length: 0.7196624279022217}
          changes:
          - {table: *10, row: ["17", "2"], count: 1}
          - {table: *11, row: ["17", buyer1], count: 1}
          - table: *18
            row: [a196133f4b4a05dde0a80859c1c3b0bc, buyer1]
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
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'e8ef68903854415e29f76fbfae5c2afe'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - &75 {slot: A, statement: *31, preamble: [BEGIN], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["18"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &77 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &78
        - *71
        - &84 [*62, 1]
        - [*72, 2]
        - [*73, 3]
        - [*74, 4]
        reached: 0
        exchanges: [*20, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 56]}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674806.0221128, length: 0.792766809463501}
          changes:
          - {table: *10, row: ["18", "2"], count: 1}
          - {table: *11, row: ["18", buyer1], count: 1}
          - table: *18
            row: [e8ef68903854415e29f76fbfae5c2afe, buyer1]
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
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'6f3e65c9dfabda632fe02ed2b091d21e'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *75
          - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["20"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *76
          events: *77
          trace: *78
          reached: 0
          exchanges: [*20, {slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [50, 48]}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798674807.5517516, length: 0.7452421188354492}
            changes:
            - {table: *10, row: ["20", "2"], count: 1}
            - {table: *11, row: ["20", buyer1], count: 1}
            - table: *18
              row: ["6f3e65c9dfabda632fe02ed2b091d21e", buyer1]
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
            - {slot: A, statement: {Sql: [['INSERT INTO order_lines VALUES ($1, 2)', ["19"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'9fb014a00de53681280b27b6affed27a'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *51
            - *52
            - *68
            - [*79, 4]
            - [*80, 3]
            reached: 1
            exchanges: [{slot: A, request: POST /orders, status: 201, location: null, is_dropped: false, body: [49, 57]}, *20]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798674806.9448004, length: 0.4945845603942871}
              changes:
              - {table: *10, row: ["19", "2"], count: 1}
              - {table: *11, row: ["19", buyer1], count: 1}
              - table: *18
                row: ["9fb014a00de53681280b27b6affed27a", buyer1]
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
  - cast: [[POST /restock, POST /login], false]
    progress: *53
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *6
        - *54
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'404ff68f82582e66770c021b9a38472e'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: [*51, *81, [*70, 2]]
        reached: 0
        exchanges: &91 [*58, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674809.183988, length: 0.7136569023132324}
          changes:
          - *82
          - *59
          - table: *18
            row: ["404ff68f82582e66770c021b9a38472e", buyer1]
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
        - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'caabc390c765215ef6472c01ae207acb'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - *83
        events: &86 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &87 [*71, *84, [*85, 2]]
        reached: 0
        exchanges: &88 [*20, *58]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798674809.9598505, length: 0.5604887008666992}
          changes:
          - *82
          - *59
          - table: *18
            row: [caabc390c765215ef6472c01ae207acb, buyer1]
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
          - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'c832beb46f386936ca227230d1f4bd8f'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *83
          events: *86
          trace: *87
          reached: 0
          exchanges: *88
          endings: *21
          logs: {}
          state:
            clock: {start: 1798674811.2570083, length: 0.4189419746398926}
            changes:
            - *82
            - *59
            - table: *18
              row: [c832beb46f386936ca227230d1f4bd8f, buyer1]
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
            plan: *89
            fault: null
            steps:
            - *6
            - *54
            - {slot: B, statement: {Sql: [['INSERT INTO sessions VALUES ($1, $2)', ["'7b9ce91a00bf8a17d1bf1548f2102d6a'", "'buyer1'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*51, [*79, 2], *90]
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798674810.6350105, length: 0.5497615337371826}
              changes:
              - *82
              - *59
              - table: *18
                row: ["7b9ce91a00bf8a17d1bf1548f2102d6a", buyer1]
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
