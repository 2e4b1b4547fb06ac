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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_get_or_set], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_get_or_set"
    headers: [[host, !bytes "127.0.0.1:17308"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &1 {Redis: {name: GET, text: 'GET :1:price', arguments: [!bytes ":1:price"], keys: [[GET, !bytes ":1:price"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &16 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &17 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &18 {Redis: {name: SET, text: 'SET :1:price 30 NX EX 600', arguments: [!bytes ":1:price", [51, 48], [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:price"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &7 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (NULL, 30) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &9 {actor: A, label: 2099747925, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &10 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &11 {actor: A, label: 882445289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &12 {actor: A, label: 2099747925, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &13 {actor: A, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [{slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 1}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &15 {name: shop_order, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_order, is_view: false}, row: ["1", null, "30"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /cache_get_or_set, POST /cache_get_or_set], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &34
        - *2
        - *3
        - *4
        - *5
        - *6
        - &27 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace:
        - &29 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &35 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &36 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &19 {actor: B, label: 2099747925, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &20 {actor: B, label: 3576935981, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [{slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 3}"}, {slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 4}"}]
        endings: &21 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798776534.0994732, length: 0.10157012939453125}
          changes:
          - table: *15
            row: ["3", null, "30"]
            count: 1
          - table: *15
            row: ["4", null, "30"]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:price"], "30"]]
          expired_keys: []
          ports: &22 [16289, 21773, 27733, 28449, 33011, 33093, 33263, 34189, 36081, 36551, 36701, 36731, 39905, 40403, 40591, 41627, 41803, 42017, 43499, 44391, 44427, 45469]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &26
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &31 {actor: B, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: B, label: 882445289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &33 {actor: B, label: 2099747925, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [{slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 5}"}, {slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 6}"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798776534.2137694, length: 0.10497236251831055}
          changes:
          - table: *15
            row: ["5", null, "30"]
            count: 1
          - table: *15
            row: ["6", null, "30"]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:price"], "30"]]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 9}"}, {slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 10}"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776534.571736, length: 0.28848814964294434}
            changes:
            - table: *15
              row: ["10", null, "30"]
              count: 1
            - table: *15
              row: ["9", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *16, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - *28
            - *5
            - *6
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *29
            - *30
            - &42 [&37 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &43 [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&38 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&39 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 8}"}, {slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 7}"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776534.338533, length: 0.1919558048248291}
              changes:
              - table: *15
                row: ["7", null, "30"]
                count: 1
              - table: *15
                row: ["8", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *34
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *29
            - *30
            - *35
            - *36
            - [*37, 5]
            - [*38, 6]
            - [*39, 4]
            reached: 1
            exchanges: [{slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 12}"}, {slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 11}"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776534.9104342, length: 0.28150224685668945}
              changes:
              - table: *15
                row: ["11", null, "30"]
                count: 1
              - table: *15
                row: ["12", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11, *32], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *4
            - *40
            - *41
            - {slot: B, statement: *18, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - *27
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *29
            - *30
            - *42
            - *43
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *32, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: [{slot: A, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 15}"}, {slot: B, request: POST /cache_get_or_set, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 16}"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776535.5914927, length: 0.3853018283843994}
              changes:
              - table: *15
                row: ["15", null, "30"]
                count: 1
              - table: *15
                row: ["16", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
