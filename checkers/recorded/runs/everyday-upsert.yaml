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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /upsert], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/upsert"
    headers: [[host, !bytes "127.0.0.1:25731"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''cap'' LIMIT 21 FOR UPDATE', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: &5 [id, sku, price, views, listed], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &14 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''cap'', 9, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 1501793741, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /upsert, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &12 {name: shop_product, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_product, is_view: false}, row: ["2", cap, "9", "0", t], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /upsert, POST /upsert], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &33 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["4", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &35
        - &28 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: B, label: 1501793741, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &43 {actor: B, label: 4091157245, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &36 [*10, {slot: B, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
        endings: &17 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798774917.6526265, length: 0.7204806804656982}
          changes: [{table: *12, row: ["4", cap, "9", "0", t], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [16129, 17662, 24417, 26396, 33721, 34979, 35293, 35337, 35423, 36471, 36997, 37697, 40107, 42087, 42201, 42489, 42493, 42647, 43083, 43739, 44177, 46045]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &20 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["5", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &25
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &29 {actor: B, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &30 {actor: A, label: 4091157245, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &26 [&32 {slot: B, request: POST /upsert, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}, &31 {slot: A, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798774918.431825, length: 0.7403357028961182}
          changes: [{table: *12, row: ["5", cap, "9", "0", t], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - *22
          - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["8", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *17
          logs: {}
          state:
            clock: {start: 1798774920.0491672, length: 0.9399559497833252}
            changes: [{table: *12, row: ["8", cap, "9", "0", t], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - &49 {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &38 {Error: {message: duplicate key value violates unique constraint "shop_product_sku_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &37 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - &51 {slot: A, statement: {Sql: [[ROLLBACK TO SAVEPOINT "s140025137198784_x1", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *5, first: ["6", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *28
            - &46 [&40 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &52 [&41 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &55 {actor: A, label: 2904634458, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &56 {actor: A, label: 1501793741, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&42 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: &57 [*31, *32]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798774919.2401934, length: 0.665414571762085}
              changes: [{table: *12, row: ["6", cap, "9", "0", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *33
          fault: null
          steps:
          - *1
          - *2
          - *3
          - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["11", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *17
          logs: {}
          state:
            clock: {start: 1798774922.0237281, length: 0.9042720794677734}
            changes: [{table: *12, row: ["11", cap, "9", "0", t], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *37
            - &44 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: {Sql: [[ROLLBACK TO SAVEPOINT "s139885972289216_x1", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["9", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *28
            - *39
            - [*40, 3]
            - [*41, 4]
            - [*42, 2]
            - [{id: &47 {actor: B, label: 2904634458, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &48 {actor: B, label: 1501793741, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *36
            endings: *17
            logs: {}
            state:
              clock: {start: 1798774921.0479228, length: 0.8566765785217285}
              changes: [{table: *12, row: ["9", cap, "9", "0", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8, *29], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *37
            - *44
            - *3
            - *45
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["12", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *28
            - *46
            - &53 [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *48, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&54 {id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *36
            endings: *17
            logs: {}
            state:
              clock: {start: 1798774923.03773, length: 0.7553308010101318}
              changes: [{table: *12, row: ["12", cap, "9", "0", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8, *16], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *49
            - *37
            - *50
            - *27
            - *51
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *5, first: ["16", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 16, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *28
            - *46
            - *52
            - *53
            - [*54, 4]
            - [{id: *55, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *56, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *30, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *57
            endings: *17
            logs: {}
            state:
              clock: {start: 1798774924.9518, length: 1.0064949989318848}
              changes: [{table: *12, row: ["16", cap, "9", "0", t], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
