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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /restock/GraphQLError], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/restock/GraphQLError"
    headers: [[host, !bytes "127.0.0.1:29289"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &26 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &27
      - &2 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &28 [[{id: &6 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2984098623, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: &29 [&8 {slot: A, request: POST /restock/GraphQLError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &24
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
  - operations: [[POST /restock/GraphQLError, POST /restock/GraphQLError], false]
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
        trace: [&25 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &15 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &16 {actor: B, label: 2984098623, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*8, &17 {slot: B, request: POST /restock/GraphQLError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
        endings: &18 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: &19 {A: "127.0.0.1 - - [31/Dec/2026 19:05:32] \"POST /restock/GraphQLError HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:05:32] \"POST /restock/GraphQLError HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798743932.1828303, length: 0.02582526206970215}
          changes: &20
          - *10
          - table: *1
            row: ["1", "3", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [12689, 15402, 18458, 20442, 33203, 33509, 34045, 35705, 36023, 36331, 36471, 37755, 37759, 39461, 39861, 40341, 41073, 44207, 44395, 45241, 45341, 46119]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*17, *8]
        endings: *18
        logs: *19
        state:
          clock: {start: 1798743932.2275088, length: 0.02830982208251953}
          changes: *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *22
          - *23
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: [*17]
          endings: {B: *9}
          logs: {B: "127.0.0.1 - - [31/Dec/2026 19:05:32] \"POST /restock/GraphQLError HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798743932.356559, length: 0.011446714401245117}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *2
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &31 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &30 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*25, &32 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /restock/GraphQLError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\", \"stacktrace\": [\"GraphQLError: no\"]}}]}"}, *17]
            endings: *18
            logs: *19
            state:
              clock: {start: 1798743932.2909918, length: 0.02928614616394043}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: *28
          reached: 0
          exchanges: *29
          endings: {A: *9}
          logs: {A: "127.0.0.1 - - [31/Dec/2026 19:05:32] \"POST /restock/GraphQLError HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798743932.467794, length: 0.013590335845947266}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *16], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *30
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*25, *32, [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*8, {slot: B, request: POST /restock/GraphQLError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\", \"stacktrace\": [\"GraphQLError: no\"]}}]}"}]
            endings: *18
            logs: *19
            state:
              clock: {start: 1798743932.4034698, length: 0.035460472106933594}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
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
