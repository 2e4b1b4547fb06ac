Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /order], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/order"
    headers: [[host, !bytes "127.0.0.1:16288"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[UPDATE id_blocks SET next_id = next_id + 500 RETURNING next_id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[INSERT INTO orders (id) VALUES ($1), ["1000"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: {actor: A, label: 1636655106, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &4 {actor: A, label: 1444488409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&5 {slot: A, request: POST /order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &2 {name: id_blocks, columns: [{name: next_id, is_key: false, data_type: "", is_generated: false}], quoted: public.id_blocks, is_view: false}, row: ["1000"], count: -1}, {table: *2, row: ["1500"], count: 1}, {table: &6 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["1000"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /order, POST /order], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: &3 {Sql: [[INSERT INTO orders (id) VALUES ($1), ["1001"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Error: {message: duplicate key value violates unique constraint "orders_pkey", conflict: Constraint}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &9 {actor: B, label: 1444488409, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*5, {slot: B, request: POST /order, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'error'}]
        endings: {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798676662.3886614, length: 0.2554960250854492}
          changes: [{table: *6, row: ["1001"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12903, 13705, 13993, 24883, 33039, 33081, 33553, 35131, 36231, 36477, 37045, 37397, 38765, 39339, 40129, 40509, 40553, 41623, 44331, 44957, 46547, 46741]
          delay_queues: []
          has_unread_keys: false
      - plan: &13 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: &7 {Sql: [[INSERT INTO orders (id) VALUES ($1), ["1002"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &16 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &17 [&21 {slot: B, request: POST /order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, &20 {slot: A, request: POST /order, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'error'}]
        endings: &18 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798676662.6543884, length: 0.29030346870422363}
          changes: [{table: *6, row: ["1002"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: B, statement: &14 {Sql: [[INSERT INTO orders (id) VALUES ($1), ["1004"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798676663.2108414, length: 0.28543972969055176}
            changes: [{table: *6, row: ["1004"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: &19 {Sql: [[INSERT INTO orders (id) VALUES ($1), ["1003"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*20, *21]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798676662.9582484, length: 0.24384403228759766}
              changes: [{table: *6, row: ["1003"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
