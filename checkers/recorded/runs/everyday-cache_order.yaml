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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_order], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_order"
    headers: [[host, !bytes "127.0.0.1:20005"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Redis: {name: GET, text: 'GET :1:price', arguments: [!bytes ":1:price"], keys: [[GET, !bytes ":1:price"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &15 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &16 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &17 {Redis: {name: SET, text: 'SET :1:price 30 EX 600', arguments: [!bytes ":1:price", [51, 48], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:price"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &6 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (NULL, 30) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 2099747925, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 882445289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /cache_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"price\": 30, \"cached\": false}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &14 {name: shop_order, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_order, is_view: false}, row: ["1", null, "30"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /cache_order, POST /cache_order], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - *1
        - *2
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &30
        - &41 [&33 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&34 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &61 [&35 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: &18 {actor: B, label: 2099747925, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: &19 {actor: B, label: 3576935981, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &31 [*12, {slot: B, request: POST /cache_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"price\": 30, \"cached\": true}"}]
        endings: &20 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798776532.341868, length: 0.09913325309753418}
          changes:
          - table: *14
            row: ["3", null, "30"]
            count: 1
          - table: *14
            row: ["4", null, "30"]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:price"], "30"]]
          expired_keys: []
          ports: &21 [17948, 18423, 23468, 25324, 33225, 34473, 34801, 34913, 35107, 36243, 37023, 37797, 37809, 37845, 39549, 40067, 40567, 40983, 41297, 42671, 43899, 46145]
          delay_queues: []
          has_unread_keys: false
      - plan: &22 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &25
        - [&46 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&47 {id: &53 {actor: B, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&48 {id: &54 {actor: B, label: 882445289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&49 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&50 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &51 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &26 [&55 {slot: B, request: POST /cache_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"price\": 30, \"cached\": false}"}, {slot: A, request: POST /cache_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"price\": 30, \"cached\": true}"}]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798776532.4536078, length: 0.07390284538269043}
          changes:
          - table: *14
            row: ["5", null, "30"]
            count: 1
          - table: *14
            row: ["6", null, "30"]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:price"], "30"]]
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776532.6533597, length: 0.09124994277954102}
            changes:
            - table: *14
              row: ["10", null, "30"]
              count: 1
            - table: *14
              row: ["9", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776532.7616262, length: 0.08944368362426758}
            changes:
            - table: *14
              row: ["11", null, "30"]
              count: 1
            - table: *14
              row: ["12", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776533.6472948, length: 0.08561253547668457}
            changes:
            - table: *14
              row: ["13", null, "30"]
              count: 1
            - table: *14
              row: ["14", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776533.751533, length: 0.0814363956451416}
            changes:
            - table: *14
              row: ["15", null, "30"]
              count: 1
            - table: *14
              row: ["16", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &39 {slot: A, statement: *15, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &40 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*33, 1]
          - &42 [*34, 2]
          - &43 [*35, 3]
          - &44 [*36, 4]
          - [*37, 0]
          - *38
          reached: 0
          exchanges: *31
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776533.8491404, length: 0.07549810409545898}
            changes:
            - table: *14
              row: ["17", null, "30"]
              count: 1
            - table: *14
              row: ["18", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776533.9395213, length: 1.281224250793457}
            changes:
            - table: *14
              row: ["19", null, "30"]
              count: 1
            - table: *14
              row: ["20", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *1
          - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          - *3
          - *40
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *41
          - *42
          - *43
          - *44
          - [*37, 1]
          - *38
          reached: 0
          exchanges: *31
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776535.3263433, length: 0.31511473655700684}
            changes:
            - table: *14
              row: ["21", null, "30"]
              count: 1
            - table: *14
              row: ["22", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *15, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*46, 1]
          - [*47, 2]
          - [*48, 3]
          - [*49, 4]
          - [*50, 0]
          - *51
          reached: 0
          exchanges: *26
          endings: *20
          logs: {}
          state:
            clock: {start: 1798776535.7772079, length: 0.27846336364746094}
            changes:
            - table: *14
              row: ["23", null, "30"]
              count: 1
            - table: *14
              row: ["24", null, "30"]
              count: 1
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:price"], "30"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: &57
            - *1
            - *2
            - *3
            - &65 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: B, statement: *15, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *17, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - *4
            events: &58 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &59
            - *41
            - *52
            - &68 [&62 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &69 [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&63 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&64 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &60 [*12, *55]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798776532.5430126, length: 0.09676718711853027}
              changes:
              - table: *14
                row: ["7", null, "30"]
                count: 1
              - table: *14
                row: ["8", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *56
            fault: null
            steps: *57
            events: *58
            trace: *59
            reached: 1
            exchanges: *60
            endings: *20
            logs: {}
            state:
              clock: {start: 1798776536.0992994, length: 0.22318434715270996}
              changes:
              - table: *14
                row: ["25", null, "30"]
                count: 1
              - table: *14
                row: ["26", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *41
            - *52
            - *61
            - [*62, 4]
            - [*63, 5]
            - [*64, 3]
            reached: 1
            exchanges: *31
            endings: *20
            logs: {}
            state:
              clock: {start: 1798776536.411872, length: 0.24538087844848633}
              changes:
              - table: *14
                row: ["27", null, "30"]
                count: 1
              - table: *14
                row: ["28", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10, *54], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *65
            - *66
            - *67
            - *4
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
            trace:
            - *41
            - *52
            - *68
            - *69
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *54, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *60
            endings: *20
            logs: {}
            state:
              clock: {start: 1798776536.7046273, length: 0.19356226921081543}
              changes:
              - table: *14
                row: ["29", null, "30"]
                count: 1
              - table: *14
                row: ["30", null, "30"]
                count: 1
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:price"], "30"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
