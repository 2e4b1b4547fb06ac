Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [django_migrations, django_session, shop_audit, shop_like, shop_order, shop_product, shop_trial]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {django_migrations: ["1:id"], django_session: ["1:session_key"], shop_audit: ["1:id"], shop_like: ["1:id", "2:product_id"], shop_order: ["1:id", "2:key"], shop_product: ["1:id", "2:sku"], shop_trial: ["1:id"]}
    cascading: []
    neighbours: {shop_like: [shop_product], shop_product: [shop_like]}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /idempotent_order], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/idempotent_order"
    headers: [[host, !bytes "127.0.0.1:29002"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &9 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (''checkout-1'', 30) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &17 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('ordered') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &10 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 3696424028, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &12 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 1, \"replayed\": false}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &15 {name: shop_audit, columns: [&2 {name: id, is_key: true, data_type: "", is_generated: false}, {name: text, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_audit, is_view: false}, row: ["1", ordered], count: 1}
        - table: &16
            name: shop_order
            columns: [*2, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_order
            is_view: false
          row: ["1", checkout-1, "30"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /idempotent_order, POST /idempotent_order], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - *4
        - *5
        - *6
        - &25 {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &18 {Error: {message: duplicate key value violates unique constraint "shop_order_key_key", conflict: Constraint}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &19 {Sql: [['SELECT "shop_order"."id", "shop_order"."key", "shop_order"."price" FROM "shop_order" WHERE "shop_order"."key" = ''checkout-1'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["103", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &29
        - &30 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &20 {actor: B, label: 2801214043, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &21 {actor: B, label: 3696424028, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &32 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &33 {actor: B, label: 135900001, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 103, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 103, \"replayed\": true}"}]
        endings: &22 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798774970.521897, length: 0.6190140247344971}
          changes:
          - {table: *15, row: ["3", ordered], count: 1}
          - table: *16
            row: ["103", checkout-1, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [13157, 15419, 21095, 27695, 33643, 34031, 35167, 36003, 36835, 38919, 39067, 40373, 40883, 41081, 41429, 41847, 42917, 42965, 43669, 44163, 45689, 46409]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["105", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: {actor: A, label: 135900001, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 105, \"replayed\": false}"}, {slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 105, \"replayed\": true}"}]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798774971.2198548, length: 0.45230579376220703}
          changes:
          - {table: *15, row: ["4", ordered], count: 1}
          - table: *16
            row: ["105", checkout-1, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps:
          - *3
          - *4
          - *5
          - *6
          - *25
          - *26
          - *27
          - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["109", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 109, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 109, \"replayed\": true}"}]
          endings: *22
          logs: {}
          state:
            clock: {start: 1798774972.5974536, length: 0.6586709022521973}
            changes:
            - {table: *15, row: ["6", ordered], count: 1}
            - table: *16
              row: ["109", checkout-1, "30"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *25
            - *26
            - *6
            - *27
            - {slot: B, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["107", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *30
            - *31
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 107, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 107, \"replayed\": true}"}]
            endings: *22
            logs: {}
            state:
              clock: {start: 1798774971.8059585, length: 0.7272236347198486}
              changes:
              - {table: *15, row: ["5", ordered], count: 1}
              - table: *16
                row: ["107", checkout-1, "30"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
