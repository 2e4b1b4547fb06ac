Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {shop_audit: ["1:id"], shop_customer: ["1:id"], shop_invoice: ["1:id"], shop_job: ["1:id"], shop_member: ["1:id", "2:email"], shop_order: ["1:id"], shop_payment: ["1:id"], shop_product: ["1:id"]}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [0, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &33 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &34 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "0", "'2026-12-31 19:10:29.330457+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &10 {Sql: [[UPDATE "shop_product" SET "views" = 1 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &3 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''8c3b197a821949f1afb7a4ccc38f0f6e''::uuid, ''2026-12-31 19:10:43.484284+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744243) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "1", "'2026-12-31 19:10:29.330457+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &12 {Sql: [[UPDATE "shop_product" SET "views" = 2 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''aaf36596314c4720a1db88469e90ee3d''::uuid, ''2026-12-31 19:10:43.861784+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744243) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &43
        - &57 [&71 {id: &20 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [&72 {id: &21 {actor: A, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &115 [&59 {id: &22 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &116 [&60 {id: &23 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &117 [&61 {id: &24 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &118 [&62 {id: &25 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&63 {id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&64 {id: &13 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &65 [{id: &14 {actor: B, label: 1981526990, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &66 [{id: &15 {actor: B, label: 122991467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &67 [{id: &16 {actor: B, label: 3174931216, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &68 [{id: &17 {actor: B, label: 798392757, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &69 [{id: &18 {actor: B, label: 3063399423, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &70 [{id: &19 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &44 [&28 {slot: A, request: 'GET /view_counter?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &27 {slot: B, request: 'GET /view_counter?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &29 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744243.1405752, length: 0.7896206378936768}
          changes:
          - table: &5
              name: shop_order
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["3", "1", "1", ORD-100003, "8c3b197a-8219-49f1-afb7-a4ccc38f0f6e", "2026-12-31 19:10:43.484284+00"]
            count: 1
          - table: *5
            row: ["4", "1", "2", ORD-100004, aaf36596-314c-4720-a1db-88469e90ee3d, "2026-12-31 19:10:43.861784+00"]
            count: 1
          - table: &7
              name: shop_payment
              columns: [*6, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["103", "3", "1798744243"]
            count: 1
          - table: *7
            row: ["104", "4", "1798744243"]
            count: 1
          - &30
            table: &8
              name: shop_product
              columns: [*6, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "3", "2", "2026-12-31 19:10:29.330457+00"]
            count: 1
          - &31
            table: *8
            row: ["1", "5", "0", "2026-12-31 19:10:29.330457+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &32 [13733, 13810, 20315, 25182, 34175, 35659, 36317, 36331, 37491, 37577, 37889, 38679, 38973, 40657, 40859, 41421, 41599, 42503, 42945, 44155, 44177, 45031]
          delay_queues: []
          has_unread_keys: false
      - plan: &45 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d194bfc8d4f64acfb9e6c0f85232e8d6''::uuid, ''2026-12-31 19:10:44.327538+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744244) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''81cbb1caa30043679efc71ad81b2fda7''::uuid, ''2026-12-31 19:10:44.690444+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744244) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &55
        - &78 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &134 [&80 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &135 [&81 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &136 [&82 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &137 [&83 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&84 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&85 {id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &86 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &87 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &88 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &89 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &90 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &91 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &56 [*27, *28]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798744243.9881907, length: 0.7997028827667236}
          changes:
          - table: *5
            row: ["5", "1", "2", ORD-100005, d194bfc8-d4f6-4acf-b9e6-c0f85232e8d6, "2026-12-31 19:10:44.327538+00"]
            count: 1
          - table: *5
            row: ["6", "1", "1", ORD-100006, "81cbb1ca-a300-4367-9efc-71ad81b2fda7", "2026-12-31 19:10:44.690444+00"]
            count: 1
          - table: *7
            row: ["105", "5", "1798744244"]
            count: 1
          - table: *7
            row: ["106", "6", "1798744244"]
            count: 1
          - *30
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: *33
        fault: null
        steps:
        - *34
        - *35
        - *36
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a8b1ccf50e5b4a95aca2f816b9450357''::uuid, ''2026-12-31 19:10:45.124189+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744245) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        - *38
        - *39
        - *40
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''729794ba90374161a86668a7b3794ef7''::uuid, ''2026-12-31 19:10:45.466839+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744245) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        events: *42
        trace: *43
        reached: 0
        exchanges: *44
        endings: *29
        logs: {}
        state:
          clock: {start: 1798744244.8556287, length: 0.6739392280578613}
          changes:
          - table: *5
            row: ["7", "1", "1", ORD-100007, a8b1ccf5-0e5b-4a95-aca2-f816b9450357, "2026-12-31 19:10:45.124189+00"]
            count: 1
          - table: *5
            row: ["8", "1", "2", ORD-100008, "729794ba-9037-4161-a866-68a7b3794ef7", "2026-12-31 19:10:45.466839+00"]
            count: 1
          - table: *7
            row: ["107", "7", "1798744245"]
            count: 1
          - table: *7
            row: ["108", "8", "1798744245"]
            count: 1
          - *30
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *45
          fault: null
          steps:
          - *46
          - *47
          - *48
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''55e6c51591d14aff90358e06562d435b''::uuid, ''2026-12-31 19:10:46.537153+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744246) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *49
          - *50
          - *51
          - *52
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''382549d3d66e4488983855d9ed7d0fdf''::uuid, ''2026-12-31 19:10:46.784927+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744246) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744246.287513, length: 0.5457518100738525}
            changes:
            - table: *5
              row: ["11", "1", "2", ORD-100011, "55e6c515-91d1-4aff-9035-8e06562d435b", "2026-12-31 19:10:46.537153+00"]
              count: 1
            - table: *5
              row: ["12", "1", "1", ORD-100012, "382549d3-d66e-4488-9838-55d9ed7d0fdf", "2026-12-31 19:10:46.784927+00"]
              count: 1
            - table: *7
              row: ["111", "11", "1798744246"]
              count: 1
            - table: *7
              row: ["112", "12", "1798744246"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *34
          - *35
          - *36
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''edb073eabbfd474ebe4010dc7e218480''::uuid, ''2026-12-31 19:10:47.082170+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744247) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - *40
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b1fd8ac71c444a7985c1f1d42c8fb24d''::uuid, ''2026-12-31 19:10:47.253587+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744247) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744246.9369395, length: 0.3803427219390869}
            changes:
            - table: *5
              row: ["13", "1", "1", ORD-100013, edb073ea-bbfd-474e-be40-10dc7e218480, "2026-12-31 19:10:47.08217+00"]
              count: 1
            - table: *5
              row: ["14", "1", "2", ORD-100014, b1fd8ac7-1c44-4a79-85c1-f1d42c8fb24d, "2026-12-31 19:10:47.253587+00"]
              count: 1
            - table: *7
              row: ["113", "13", "1798744247"]
              count: 1
            - table: *7
              row: ["114", "14", "1798744247"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *46
          - *47
          - *48
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4be6b38b56364645b70ad1942a8eefc6''::uuid, ''2026-12-31 19:10:47.680262+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744247) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *49
          - *50
          - *51
          - *52
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''024237bf18074020a93c07b4ec5705eb''::uuid, ''2026-12-31 19:10:48.054593+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798744248) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744247.4057057, length: 0.7318222522735596}
            changes:
            - table: *5
              row: ["15", "1", "2", ORD-100015, "4be6b38b-5636-4645-b70a-d1942a8eefc6", "2026-12-31 19:10:47.680262+00"]
              count: 1
            - table: *5
              row: ["16", "1", "1", ORD-100016, "024237bf-1807-4020-a93c-07b4ec5705eb", "2026-12-31 19:10:48.054593+00"]
              count: 1
            - table: *7
              row: ["115", "15", "1798744247"]
              count: 1
            - table: *7
              row: ["116", "16", "1798744248"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *34
          - *35
          - *38
          - *36
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''06d1cedba1c9492ea9cc1666a647636a''::uuid, ''2026-12-31 19:10:48.545917+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798744248) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *39
          - *40
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c5d49726b1424d77aff643c3b70bf594''::uuid, ''2026-12-31 19:10:48.680913+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798744248) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
          trace:
          - *57
          - *58
          - &73 [*59, 3]
          - &74 [*60, 4]
          - &75 [*61, 5]
          - &76 [*62, 6]
          - &77 [*63, 7]
          - [*64, 2]
          - *65
          - *66
          - *67
          - *68
          - *69
          - *70
          reached: 0
          exchanges: *44
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744248.2608395, length: 0.5059738159179688}
            changes:
            - table: *5
              row: ["17", "1", "1", ORD-100017, "06d1cedb-a1c9-492e-a9cc-1666a647636a", "2026-12-31 19:10:48.545917+00"]
              count: 1
            - table: *5
              row: ["18", "1", "2", ORD-100018, c5d49726-b142-4d77-aff6-43c3b70bf594, "2026-12-31 19:10:48.680913+00"]
              count: 1
            - table: *7
              row: ["117", "17", "1798744248"]
              count: 1
            - table: *7
              row: ["118", "18", "1798744248"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *34
          - *35
          - *36
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7057bd9d37da4e069ae6a6398555226c''::uuid, ''2026-12-31 19:10:49.027150+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798744249) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - *39
          - *40
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''33b983bc867b4d70ab847bfe7c4a5c26''::uuid, ''2026-12-31 19:10:50.441790+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798744250) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744248.833398, length: 1.6986064910888672}
            changes:
            - table: *5
              row: ["19", "1", "1", ORD-100019, "7057bd9d-37da-4e06-9ae6-a6398555226c", "2026-12-31 19:10:49.02715+00"]
              count: 1
            - table: *5
              row: ["20", "1", "2", ORD-100020, "33b983bc-867b-4d70-ab84-7bfe7c4a5c26", "2026-12-31 19:10:50.44179+00"]
              count: 1
            - table: *7
              row: ["119", "19", "1798744249"]
              count: 1
            - table: *7
              row: ["120", "20", "1798744250"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''dbb8b8f906ec4fce9cacbf5db54fcf6a''::uuid, ''2026-12-31 19:10:50.965920+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798744251) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3d56a65e0673433fa653d0b045bb833b''::uuid, ''2026-12-31 19:10:51.124857+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798744251) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 0}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
          trace:
          - [*71, 1]
          - [*72, 2]
          - *73
          - *74
          - *75
          - *76
          - *77
          - [*64, 0]
          - *65
          - *66
          - *67
          - *68
          - *69
          - *70
          reached: 0
          exchanges: *44
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744250.6536255, length: 0.5614652633666992}
            changes:
            - table: *5
              row: ["21", "1", "1", ORD-100021, dbb8b8f9-06ec-4fce-9cac-bf5db54fcf6a, "2026-12-31 19:10:50.96592+00"]
              count: 1
            - table: *5
              row: ["22", "1", "2", ORD-100022, "3d56a65e-0673-433f-a653-d0b045bb833b", "2026-12-31 19:10:51.124857+00"]
              count: 1
            - table: *7
              row: ["121", "21", "1798744251"]
              count: 1
            - table: *7
              row: ["122", "22", "1798744251"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *46
          - *47
          - *50
          - *48
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''080d6f4a6cf14fbbb068199003fb8359''::uuid, ''2026-12-31 19:10:51.601560+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798744251) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *49
          - *51
          - *52
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''bedaf6c9d67d463c97b132318844de4a''::uuid, ''2026-12-31 19:10:51.752140+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798744251) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *53
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
          trace:
          - *78
          - *79
          - [*80, 3]
          - [*81, 4]
          - [*82, 5]
          - [*83, 6]
          - [*84, 7]
          - [*85, 2]
          - *86
          - *87
          - *88
          - *89
          - *90
          - *91
          reached: 0
          exchanges: *56
          endings: *29
          logs: {}
          state:
            clock: {start: 1798744251.3041675, length: 0.5370974540710449}
            changes:
            - table: *5
              row: ["23", "1", "2", ORD-100023, "080d6f4a-6cf1-4fbb-b068-199003fb8359", "2026-12-31 19:10:51.60156+00"]
              count: 1
            - table: *5
              row: ["24", "1", "1", ORD-100024, bedaf6c9-d67d-463c-97b1-32318844de4a, "2026-12-31 19:10:51.75214+00"]
              count: 1
            - table: *7
              row: ["123", "23", "1798744251"]
              count: 1
            - table: *7
              row: ["124", "24", "1798744251"]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &92 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *34
            - *35
            - &93 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''41527350c19f4a5095a2345015f697f7''::uuid, ''2026-12-31 19:10:46.079004+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744246) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &97 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''cdefee2c1dbd40f894c480829e700b81''::uuid, ''2026-12-31 19:10:46.173543+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744246) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &98 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &99 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &100
            - *57
            - [&102 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&103 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&104 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&105 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&106 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&107 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&108 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&109 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &110 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &111 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &112 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &113 [&119 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *44
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744245.7167652, length: 0.5098052024841309}
              changes:
              - table: *5
                row: ["10", "1", "1", ORD-100010, cdefee2c-1dbd-40f8-94c4-80829e700b81, "2026-12-31 19:10:46.173543+00"]
                count: 1
              - table: *5
                row: ["9", "1", "2", ORD-100009, "41527350-c19f-4a50-95a2-345015f697f7", "2026-12-31 19:10:46.079004+00"]
                count: 1
              - table: *7
                row: ["109", "9", "1798744246"]
                count: 1
              - table: *7
                row: ["110", "10", "1798744246"]
                count: 1
              - &101
                table: *8
                row: ["1", "3", "1", "2026-12-31 19:10:29.330457+00"]
                count: 1
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *92
            fault: null
            steps:
            - *34
            - *35
            - *93
            - *94
            - *95
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''783258efe897432bad50308786388a54''::uuid, ''2026-12-31 19:10:52.365658+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744252) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *96
            - *97
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''82092a6d267245bfb8d3c2b20d5f5fcc''::uuid, ''2026-12-31 19:10:52.480915+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798744252) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *44
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744251.906485, length: 0.6210751533508301}
              changes:
              - table: *5
                row: ["25", "1", "2", ORD-100025, "783258ef-e897-432b-ad50-308786388a54", "2026-12-31 19:10:52.365658+00"]
                count: 1
              - table: *5
                row: ["26", "1", "1", ORD-100026, "82092a6d-2672-45bf-b8d3-c2b20d5f5fcc", "2026-12-31 19:10:52.480915+00"]
                count: 1
              - table: *7
                row: ["125", "25", "1798744252"]
                count: 1
              - table: *7
                row: ["126", "26", "1798744252"]
                count: 1
              - *101
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *20, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *34
            - *35
            - *36
            - &114 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &120 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "1", "'2026-12-31 19:10:29.330457+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''44b65b485f2c43968c7feb55b4797333''::uuid, ''2026-12-31 19:10:53.184926+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798744253) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6f7dd4b1d49d4020a9cceea483f319a0''::uuid, ''2026-12-31 19:10:53.293843+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798744253) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *57
            - *58
            - [*102, 3]
            - [*103, 4]
            - [*104, 5]
            - [*105, 6]
            - [*106, 7]
            - [*107, 8]
            - [*108, 9]
            - [*109, 2]
            - *110
            - *111
            - *112
            - *113
            reached: 1
            exchanges: *44
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744252.6540432, length: 0.7088027000427246}
              changes:
              - table: *5
                row: ["27", "1", "2", ORD-100027, "44b65b48-5f2c-4396-8c7f-eb55b4797333", "2026-12-31 19:10:53.184926+00"]
                count: 1
              - table: *5
                row: ["28", "1", "1", ORD-100028, "6f7dd4b1-d49d-4020-a9cc-eea483f319a0", "2026-12-31 19:10:53.293843+00"]
                count: 1
              - table: *7
                row: ["127", "27", "1798744253"]
                count: 1
              - table: *7
                row: ["128", "28", "1798744253"]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *34
            - *35
            - *36
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e3277e55c70a4245b80126baa811215e''::uuid, ''2026-12-31 19:10:53.755791+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100029' WHERE "shop_order"."id" = 29, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (29, 1798744253) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *114
            - *39
            - *40
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0535680c249b4c89b6abec5d3822f263''::uuid, ''2026-12-31 19:10:54.082099+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100030' WHERE "shop_order"."id" = 30, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (30, 1798744254) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *57
            - *58
            - *115
            - *116
            - *117
            - *118
            - [*102, 7]
            - [*103, 8]
            - [*119, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *44
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744253.4763832, length: 0.6778426170349121}
              changes:
              - table: *5
                row: ["29", "1", "1", ORD-100029, e3277e55-c70a-4245-b801-26baa811215e, "2026-12-31 19:10:53.755791+00"]
                count: 1
              - table: *5
                row: ["30", "1", "2", ORD-100030, "0535680c-249b-4c89-b6ab-ec5d3822f263", "2026-12-31 19:10:54.082099+00"]
                count: 1
              - table: *7
                row: ["129", "29", "1798744253"]
                count: 1
              - table: *7
                row: ["130", "30", "1798744254"]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7daf7c6f8d0d46bd96239f81d8b1944f''::uuid, ''2026-12-31 19:10:57.340541+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100037' WHERE "shop_order"."id" = 37, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (37, 1798744257) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''dc5cc6295ee24bcdad6129a79f8513f0''::uuid, ''2026-12-31 19:10:57.410451+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100038' WHERE "shop_order"."id" = 38, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (38, 1798744257) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *78
            - [&121 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&122 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&123 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&124 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&125 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&126 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&127 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&128 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &129 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &130 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &131 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &132 [&138 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *56
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744256.9855669, length: 0.46225595474243164}
              changes:
              - table: *5
                row: ["37", "1", "1", ORD-100037, "7daf7c6f-8d0d-46bd-9623-9f81d8b1944f", "2026-12-31 19:10:57.340541+00"]
                count: 1
              - table: *5
                row: ["38", "1", "2", ORD-100038, dc5cc629-5ee2-4bcd-ad61-29a79f8513f0, "2026-12-31 19:10:57.410451+00"]
                count: 1
              - table: *7
                row: ["137", "37", "1798744257"]
                count: 1
              - table: *7
                row: ["138", "38", "1798744257"]
                count: 1
              - *101
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - *48
            - &133 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *120, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *52
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ad49005da1cd4297a43a06739b3be4e6''::uuid, ''2026-12-31 19:10:57.981963+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100039' WHERE "shop_order"."id" = 39, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (39, 1798744258) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''596f4c3b7b0e4cd69d83bb19a4b589eb''::uuid, ''2026-12-31 19:10:58.049332+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100040' WHERE "shop_order"."id" = 40, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (40, 1798744258) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *78
            - *79
            - [*121, 3]
            - [*122, 4]
            - [*123, 5]
            - [*124, 6]
            - [*125, 7]
            - [*126, 8]
            - [*127, 9]
            - [*128, 2]
            - *129
            - *130
            - *131
            - *132
            reached: 1
            exchanges: *56
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744257.5189304, length: 0.5919580459594727}
              changes:
              - table: *5
                row: ["39", "1", "1", ORD-100039, ad49005d-a1cd-4297-a43a-06739b3be4e6, "2026-12-31 19:10:57.981963+00"]
                count: 1
              - table: *5
                row: ["40", "1", "2", ORD-100040, "596f4c3b-7b0e-4cd6-9d83-bb19a4b589eb", "2026-12-31 19:10:58.049332+00"]
                count: 1
              - table: *7
                row: ["139", "39", "1798744258"]
                count: 1
              - table: *7
                row: ["140", "40", "1798744258"]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - *48
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''25f87c7a66064ddb9c16753b85508a0d''::uuid, ''2026-12-31 19:10:58.549949+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100041' WHERE "shop_order"."id" = 41, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (41, 1798744258) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *133
            - *51
            - *52
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ff6feec6793143e5b86acca1d2ce47a1''::uuid, ''2026-12-31 19:10:58.851578+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100042' WHERE "shop_order"."id" = 42, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (42, 1798744258) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *78
            - *79
            - *134
            - *135
            - *136
            - *137
            - [*121, 7]
            - [*122, 8]
            - [*138, 6]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *56
            endings: *29
            logs: {}
            state:
              clock: {start: 1798744258.3058836, length: 0.6348457336425781}
              changes:
              - table: *5
                row: ["41", "1", "2", ORD-100041, "25f87c7a-6606-4ddb-9c16-753b85508a0d", "2026-12-31 19:10:58.549949+00"]
                count: 1
              - table: *5
                row: ["42", "1", "1", ORD-100042, ff6feec6-7931-43e5-b86a-cca1d2ce47a1, "2026-12-31 19:10:58.851578+00"]
                count: 1
              - table: *7
                row: ["141", "41", "1798744258"]
                count: 1
              - table: *7
                row: ["142", "42", "1798744258"]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE shop_product SET views = 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*20, [&140 {file: dj.py, line: 276, function: view_counter, is_package: false}, &139 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*21, [&141 {file: dj.py, line: 277, function: view_counter, is_package: false}, *139]]]
          naming_table: [[157521163, *140], [1981526990, *141]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
