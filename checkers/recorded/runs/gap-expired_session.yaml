Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording:
    requests: 1
    writing: 1
    merged: 0
    filtered: 0
    checked: [POST /expiring]
    left_out: [{request: POST /expiring, reason: 'some of its pairs did not run, because it left out its writes and replied differently when it was sent again. Lengthen the lifetime of sessions and tokens for the check, and turn rate limits off', count: 1}]
    expired: [POST /expiring]
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/expiring"
    headers: [[host, !bytes "127.0.0.1:22617"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: &2 {Sql: [[SELECT nextval('items_id_seq'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [nextval], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 575890643, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &9 {actor: A, label: 2984098623, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /expiring, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &12
          table: &1
            name: products
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "1", f]
          count: -1
        - table: *1
          row: ["1", "2", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /expiring, POST /expiring], false]
    progress: {coverage: {run: [1, 0], missed: [1, 0], pending: [2, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [nextval], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *3
        - *4
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [nextval], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Rows: {columns: [stock], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &16 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["3", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &17 {actor: B, label: 575890643, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &18 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &19 {actor: B, label: 2984098623, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*10, &20 {slot: B, request: POST /expiring, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
        endings: &21 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798743979.125755, length: 0.02689361572265625}
          changes: &22
          - *12
          - table: *1
            row: ["1", "3", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [18598, 19626, 23431, 26262, 32929, 33817, 36659, 36869, 37245, 37501, 39467, 39925, 40373, 40745, 40833, 41177, 43333, 43909, 44357, 44703, 45617, 46101]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [nextval], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [nextval], first: ["6"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*20, *10]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798743979.165021, length: 0.035546302795410156}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries: []
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
