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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /counter_views], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/counter_views"
    headers: [[host, !bytes "127.0.0.1:15288"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &5 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''cap'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &15 {Rows: {columns: &6 [id, sku, price, views, listed], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &16 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''cap'', 30, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 3715319138, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /counter_views, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &14 {name: shop_product, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_product, is_view: false}, row: ["2", cap, "30", "1", t], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /counter_views, POST /counter_views], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *2
        - *3
        - *4
        - {slot: A, statement: &7 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["4", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &32 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &43 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &18 {actor: B, label: 2801214043, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &19 {actor: B, label: 3715319138, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &35 [*12, &20 {slot: B, request: POST /counter_views, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798774968.5488992, length: 0.3000929355621338}
          changes: [{table: *14, row: ["4", cap, "30", "2", t], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [14384, 19044, 19632, 22955, 36427, 37303, 37425, 38311, 39437, 40537, 40645, 41037, 41613, 41961, 42101, 42711, 44225, 45689, 46101, 46161, 46663, 46873]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &24 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *16, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &17 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["5", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &33 {actor: B, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &34 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &30 [*20, *12]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798774968.8971713, length: 0.2878565788269043}
          changes: [{table: *14, row: ["5", cap, "30", "2", t], count: 1}]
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
          - *24
          - *25
          - *26
          - {slot: B, statement: &27 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["8", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *21
          logs: {}
          state:
            clock: {start: 1798774969.8077095, length: 0.4208693504333496}
            changes: [{table: *14, row: ["8", cap, "30", "2", t], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *2
            - &52 {slot: A, statement: *16, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &37 {Error: {message: duplicate key value violates unique constraint "shop_product_sku_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *16, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &31 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &55 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *6, first: ["6", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *31, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *32
            - &49 [&40 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &57 [&41 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &44 [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &59 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &60 {actor: A, label: 2801214043, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&45 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *35
            endings: *21
            logs: {}
            state:
              clock: {start: 1798774969.281588, length: 0.46538877487182617}
              changes: [{table: *14, row: ["6", cap, "30", "2", t], count: 1}]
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *4
            - *36
            - &46 {slot: B, statement: *16, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &38 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["9", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *32
            - *39
            - [*40, 3]
            - [*41, 4]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: &50 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &51 {actor: B, label: 2801214043, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *35
            endings: *21
            logs: {}
            state:
              clock: {start: 1798774970.3142905, length: 0.6876521110534668}
              changes: [{table: *14, row: ["9", cap, "30", "2", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *4
            - {slot: A, statement: &42 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["11", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *32
            - *39
            - *43
            - [*40, 4]
            - *44
            - [*45, 3]
            reached: 1
            exchanges: *35
            endings: *21
            logs: {}
            state:
              clock: {start: 1798774971.133983, length: 0.5838544368743896}
              changes: [{table: *14, row: ["11", cap, "30", "2", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *33], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *36
            - *46
            - *4
            - {slot: A, statement: &48 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *6, first: ["12", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *32
            - *49
            - &58 [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *50, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *35
            endings: *21
            logs: {}
            state:
              clock: {start: 1798774971.8444276, length: 0.9209907054901123}
              changes: [{table: *14, row: ["12", cap, "30", "2", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *34], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *52
            - *36
            - *53
            - *54
            - {slot: B, statement: &56 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *6, first: ["16", "'cap'", "30", "1", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *56, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *32
            - *49
            - *57
            - *58
            - [{id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *59, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *60, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *35
            endings: *21
            logs: {}
            state:
              clock: {start: 1798774973.3320022, length: 0.7359771728515625}
              changes: [{table: *14, row: ["16", cap, "30", "2", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
