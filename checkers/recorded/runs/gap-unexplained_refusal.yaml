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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /restock/classless], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/restock/classless"
    headers: [[host, !bytes "127.0.0.1:19984"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &25 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &26
      - &2 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &27 [[{id: &6 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2984098623, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: &28 [&8 {slot: A, request: POST /restock/classless, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &23
        - &10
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
  - operations: [[POST /restock/classless, POST /restock/classless], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["3", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&24 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &15 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &16 {actor: B, label: 2984098623, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*8, &17 {slot: B, request: POST /restock/classless, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
        endings: &18 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798743979.5041492, length: 0.0246126651763916}
          changes: &19
          - *10
          - table: *1
            row: ["1", "3", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [22960, 28826, 29095, 29636, 35347, 35715, 35835, 35987, 36029, 37625, 37735, 38581, 39023, 39361, 40937, 41019, 42481, 44565, 45813, 46633, 46683, 46731]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &21 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*17, *8]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743979.5411277, length: 0.01844477653503418}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *21
          - *22
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: [*17]
          endings: {B: *9}
          logs: {}
          state:
            clock: {start: 1798743979.6727438, length: 0.02352118492126465}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *2
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &30 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &29 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*24, &31 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /restock/classless, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\"}}]}"}, *17]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743979.574319, length: 0.06176900863647461}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: *27
          reached: 0
          exchanges: *28
          endings: {A: *9}
          logs: {}
          state:
            clock: {start: 1798743979.8109138, length: 0.01598381996154785}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *16], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *29
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*24, *31, [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*8, {slot: B, request: POST /restock/classless, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\"}}]}"}]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743979.7357988, length: 0.04438471794128418}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
