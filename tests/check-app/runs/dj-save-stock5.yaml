Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    triggered: []
    deferred: {}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &26 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "0", "'2026-12-29 22:28:09.140925+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:17.665985+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''67b86cd270a34d54a2d62cac14060f3c''::uuid, ''2026-12-29 22:28:17.692769+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583297) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:17.665985+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:17.836843+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''fa102521ccab42ada488d9f96b9f4bef''::uuid, ''2026-12-29 22:28:17.847708+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583297) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &32
        - &50 [&38 {id: &15 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &72 [&39 {id: &16 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &73 [&40 {id: &17 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &74 [&41 {id: &18 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &75 [&42 {id: &19 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&43 {id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&44 {id: &9 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &45 [{id: &10 {actor: B, label: 4162202473, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &46 [{id: &11 {actor: B, label: 3174931216, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &47 [{id: &12 {actor: B, label: 798392757, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &48 [{id: &13 {actor: B, label: 3063399423, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &49 [{id: &14 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &33 [&22 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &21 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &23 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798583297.5348108, length: 0.35036563873291016}
          changes:
          - table: &4
              name: shop_order
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["3", "1", "1", ORD-100003, "67b86cd2-70a3-4d54-a2d6-2cac14060f3c", "2026-12-29 22:28:17.692769+00"]
            count: 1
          - table: *4
            row: ["4", "1", "2", ORD-100004, fa102521-ccab-42ad-a488-d9f96b9f4bef, "2026-12-29 22:28:17.847708+00"]
            count: 1
          - table: &6
              name: shop_payment
              columns: [*5, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["103", "3", "1798583297"]
            count: 1
          - table: *6
            row: ["104", "4", "1798583297"]
            count: 1
          - table: &7
              name: shop_product
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "3", "0", "2026-12-29 22:28:17.836843+00"]
            count: 1
          - &24
            table: *7
            row: ["1", "5", "0", "2026-12-29 22:28:09.140925+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [13305, 13442, 16316, 22464, 32955, 33797, 34153, 34419, 36103, 36277, 36533, 36765, 36865, 38045, 38145, 39969, 40691, 40937, 41233, 41565, 43229, 46193]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:18.034571+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''115e04bdea7742668d7e2e4c9cd5a439''::uuid, ''2026-12-29 22:28:18.054142+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:18.034571+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:18.179860+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a158a304d18a4bb58822073493a5be6f''::uuid, ''2026-12-29 22:28:18.191044+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &36
        - &56 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &80 [&58 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &81 [&59 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &82 [&60 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&61 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&62 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &63 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &64 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &65 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &66 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &67 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &37 [*21, *22]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798583297.9106383, length: 0.3214898109436035}
          changes:
          - table: *4
            row: ["5", "1", "2", ORD-100005, "115e04bd-ea77-4266-8d7e-2e4c9cd5a439", "2026-12-29 22:28:18.054142+00"]
            count: 1
          - table: *4
            row: ["6", "1", "1", ORD-100006, a158a304-d18a-4bb5-8822-073493a5be6f, "2026-12-29 22:28:18.191044+00"]
            count: 1
          - table: *6
            row: ["105", "5", "1798583298"]
            count: 1
          - table: *6
            row: ["106", "6", "1798583298"]
            count: 1
          - table: *7
            row: ["1", "3", "0", "2026-12-29 22:28:18.17986+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *26
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:18.415327+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''8f8594e376544fc7955a40663fcb80f0''::uuid, ''2026-12-29 22:28:18.429831+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *27
        events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &87
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &88 [*22]
        endings: &89 {A: *3}
        logs: {}
        state:
          clock: {start: 1798583298.2572513, length: 0.20272564888000488}
          changes:
          - table: *4
            row: ["7", "1", "1", ORD-100007, "8f8594e3-7654-4fc7-955a-40663fcb80f0", "2026-12-29 22:28:18.429831+00"]
            count: 1
          - table: *6
            row: ["107", "7", "1798583298"]
            count: 1
          - table: *7
            row: ["1", "4", "0", "2026-12-29 22:28:18.415327+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *28
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:18.551201+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''909bd9ffa3dd4bea843bf8cfa5967065''::uuid, ''2026-12-29 22:28:18.561347+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &91
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &92 [*21]
        endings: &93 {B: *3}
        logs: {}
        state:
          clock: {start: 1798583298.4789443, length: 0.13643312454223633}
          changes:
          - table: *4
            row: ["8", "1", "2", ORD-100008, "909bd9ff-a3dd-4bea-843b-f8cfa5967065", "2026-12-29 22:28:18.561347+00"]
            count: 1
          - table: *6
            row: ["108", "8", "1798583298"]
            count: 1
          - table: *7
            row: ["1", "4", "0", "2026-12-29 22:28:18.551201+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *26
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:18.741670+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2741a1d5d36c42a7bd01568612707ba7''::uuid, ''2026-12-29 22:28:18.749695+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *27
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:18.74167+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:18.895048+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d4a193088a264c0d8d0aabe2c10b2d06''::uuid, ''2026-12-29 22:28:18.904314+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *23
        logs: {}
        state:
          clock: {start: 1798583298.6318479, length: 0.2884938716888428}
          changes:
          - table: *4
            row: ["10", "1", "2", ORD-100010, d4a19308-8a26-4c0d-8d0a-abe2c10b2d06, "2026-12-29 22:28:18.904314+00"]
            count: 1
          - table: *4
            row: ["9", "1", "1", ORD-100009, "2741a1d5-d36c-42a7-bd01-568612707ba7", "2026-12-29 22:28:18.749695+00"]
            count: 1
          - table: *6
            row: ["109", "9", "1798583298"]
            count: 1
          - table: *6
            row: ["110", "10", "1798583298"]
            count: 1
          - table: *7
            row: ["1", "3", "0", "2026-12-29 22:28:18.895048+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:19.320110+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4153e7d3f168468a85f6c319cf010be8''::uuid, ''2026-12-29 22:28:19.325918+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:19.32011+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:19.408445+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''14433c23c8d34b8d81f59dc062cf0fd7''::uuid, ''2026-12-29 22:28:19.415471+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583299.2461624, length: 0.2220625877380371}
            changes:
            - table: *4
              row: ["13", "1", "2", ORD-100013, "4153e7d3-f168-468a-85f6-c319cf010be8", "2026-12-29 22:28:19.325918+00"]
              count: 1
            - table: *4
              row: ["14", "1", "1", ORD-100014, "14433c23-c8d3-4b8d-81f5-9dc062cf0fd7", "2026-12-29 22:28:19.415471+00"]
              count: 1
            - table: *6
              row: ["113", "13", "1798583299"]
              count: 1
            - table: *6
              row: ["114", "14", "1798583299"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:19.408445+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *26
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:19.576527+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''1e17cf66d4a44b99b874a11157f86a8a''::uuid, ''2026-12-29 22:28:19.585208+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:19.576527+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:19.662328+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''9b6ea010edbe4d2389ecf155c5608e10''::uuid, ''2026-12-29 22:28:19.673595+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583299.5065393, length: 0.18207931518554688}
            changes:
            - table: *4
              row: ["15", "1", "1", ORD-100015, "1e17cf66-d4a4-4b99-b874-a11157f86a8a", "2026-12-29 22:28:19.585208+00"]
              count: 1
            - table: *4
              row: ["16", "1", "2", ORD-100016, "9b6ea010-edbe-4d23-89ec-f155c5608e10", "2026-12-29 22:28:19.673595+00"]
              count: 1
            - table: *6
              row: ["115", "15", "1798583299"]
              count: 1
            - table: *6
              row: ["116", "16", "1798583299"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:19.662328+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:19.815234+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''26597d9278a84b1c893e3da828d2fb97''::uuid, ''2026-12-29 22:28:19.825055+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:19.815234+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:19.904720+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''1199e751a7294aebbd23f81061a9f6e2''::uuid, ''2026-12-29 22:28:19.911052+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583299.702244, length: 0.22530198097229004}
            changes:
            - table: *4
              row: ["17", "1", "2", ORD-100017, "26597d92-78a8-4b1c-893e-3da828d2fb97", "2026-12-29 22:28:19.825055+00"]
              count: 1
            - table: *4
              row: ["18", "1", "1", ORD-100018, "1199e751-a729-4aeb-bd23-f81061a9f6e2", "2026-12-29 22:28:19.911052+00"]
              count: 1
            - table: *6
              row: ["117", "17", "1798583299"]
              count: 1
            - table: *6
              row: ["118", "18", "1798583299"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:19.90472+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:20.044167+00'"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:20.044167+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f233d451d9ad438cafc4ad1f79f794a9''::uuid, ''2026-12-29 22:28:20.050246+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798583300) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:20.066800+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d1177c52ac374baeb64cf9a64ed4fadb''::uuid, ''2026-12-29 22:28:20.072859+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798583300) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*38, 1]
          - &51 [*39, 2]
          - &52 [*40, 3]
          - &53 [*41, 4]
          - &54 [*42, 5]
          - &55 [*43, 6]
          - [*44, 0]
          - *45
          - *46
          - *47
          - *48
          - *49
          reached: 0
          exchanges: *33
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583299.9477706, length: 0.15355730056762695}
            changes:
            - table: *4
              row: ["19", "1", "1", ORD-100019, f233d451-d9ad-438c-afc4-ad1f79f794a9, "2026-12-29 22:28:20.050246+00"]
              count: 1
            - table: *4
              row: ["20", "1", "2", ORD-100020, d1177c52-ac37-4bae-b64c-f9a64ed4fadb, "2026-12-29 22:28:20.072859+00"]
              count: 1
            - table: *6
              row: ["119", "19", "1798583300"]
              count: 1
            - table: *6
              row: ["120", "20", "1798583300"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:20.0668+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *26
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:20.190227+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''887317099ca94b63bbbe0e17f49cb2ee''::uuid, ''2026-12-29 22:28:20.203750+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798583300) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:20.190227+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:21.453516+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''71e70b5f64fe4a9ab04e26a4b63f5357''::uuid, ''2026-12-29 22:28:21.462151+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798583301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583300.1206772, length: 1.3732612133026123}
            changes:
            - table: *4
              row: ["21", "1", "1", ORD-100021, "88731709-9ca9-4b63-bbbe-0e17f49cb2ee", "2026-12-29 22:28:20.20375+00"]
              count: 1
            - table: *4
              row: ["22", "1", "2", ORD-100022, "71e70b5f-64fe-4a9a-b04e-26a4b63f5357", "2026-12-29 22:28:21.462151+00"]
              count: 1
            - table: *6
              row: ["121", "21", "1798583300"]
              count: 1
            - table: *6
              row: ["122", "22", "1798583301"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:21.453516+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:21.632601+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:21.632601+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''589adb51a8a34178aafddb220aad4ede''::uuid, ''2026-12-29 22:28:21.641743+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798583301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:21.689869+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''be3ebecebb6b4ea982a959d1c273b163''::uuid, ''2026-12-29 22:28:21.702105+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798583301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *50
          - *51
          - *52
          - *53
          - *54
          - *55
          - [*44, 1]
          - *45
          - *46
          - *47
          - *48
          - *49
          reached: 0
          exchanges: *37
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583301.5149183, length: 0.22879552841186523}
            changes:
            - table: *4
              row: ["23", "1", "1", ORD-100023, "589adb51-a8a3-4178-aafd-db220aad4ede", "2026-12-29 22:28:21.641743+00"]
              count: 1
            - table: *4
              row: ["24", "1", "2", ORD-100024, be3ebece-bb6b-4ea9-82a9-59d1c273b163, "2026-12-29 22:28:21.702105+00"]
              count: 1
            - table: *6
              row: ["123", "23", "1798583301"]
              count: 1
            - table: *6
              row: ["124", "24", "1798583301"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:21.689869+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:21.871671+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:21.871671+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''11913f01e8a64fc49c306f1b5f013388''::uuid, ''2026-12-29 22:28:21.881214+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798583301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:21.910848+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ddfa65dc56a24e798882e17d92b64cc9''::uuid, ''2026-12-29 22:28:21.920276+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798583301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - *56
          - *57
          - [*58, 3]
          - [*59, 4]
          - [*60, 5]
          - [*61, 6]
          - [*62, 2]
          - *63
          - *64
          - *65
          - *66
          - *67
          reached: 0
          exchanges: *37
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583301.7739837, length: 0.18957924842834473}
            changes:
            - table: *4
              row: ["25", "1", "2", ORD-100025, "11913f01-e8a6-4fc4-9c30-6f1b5f013388", "2026-12-29 22:28:21.881214+00"]
              count: 1
            - table: *4
              row: ["26", "1", "1", ORD-100026, ddfa65dc-56a2-4e79-8882-e17d92b64cc9, "2026-12-29 22:28:21.920276+00"]
              count: 1
            - table: *6
              row: ["125", "25", "1798583301"]
              count: 1
            - table: *6
              row: ["126", "26", "1798583301"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:21.910848+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &68 {order: [A, B], pauses: [*16]}
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:19.107222+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:19.167186+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''402d531cf26a492ba3091d594153ef03''::uuid, ''2026-12-29 22:28:19.176532+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c733278192b3491a8eebddff1295e79e''::uuid, ''2026-12-29 22:28:19.199112+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798583299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: &70 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &71
            - *50
            - [&76 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&77 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&78 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *33
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583299.015457, length: 0.21638965606689453}
              changes:
              - table: *4
                row: ["11", "1", "2", ORD-100011, "402d531c-f26a-492b-a309-1d594153ef03", "2026-12-29 22:28:19.176532+00"]
                count: 1
              - table: *4
                row: ["12", "1", "1", ORD-100012, c7332781-92b3-491a-8eeb-ddff1295e79e, "2026-12-29 22:28:19.199112+00"]
                count: 1
              - table: *6
                row: ["111", "11", "1798583299"]
                count: 1
              - table: *6
                row: ["112", "12", "1798583299"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-29 22:28:19.107222+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *68
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.051184+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.164200+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0058522ec3b64e468c2e7ca0196cb639''::uuid, ''2026-12-29 22:28:22.203637+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''311c33b7256b43d190a5ce2bb0be6a8a''::uuid, ''2026-12-29 22:28:22.236177+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: *70
            trace: *71
            reached: 1
            exchanges: *33
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583301.9760292, length: 0.2836005687713623}
              changes:
              - table: *4
                row: ["27", "1", "2", ORD-100027, "0058522e-c3b6-4e46-8c2e-7ca0196cb639", "2026-12-29 22:28:22.203637+00"]
                count: 1
              - table: *4
                row: ["28", "1", "1", ORD-100028, "311c33b7-256b-43d1-90a5-ce2bb0be6a8a", "2026-12-29 22:28:22.236177+00"]
                count: 1
              - table: *6
                row: ["127", "27", "1798583302"]
                count: 1
              - table: *6
                row: ["128", "28", "1798583302"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-29 22:28:22.051184+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20]}
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.387110+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f2ba77b961e649ba99fba2db69dfd424''::uuid, ''2026-12-29 22:28:22.399290+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100029' WHERE "shop_order"."id" = 29, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (29, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *69
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.521022+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''15774188775e4a0099ba12f740e99ff1''::uuid, ''2026-12-29 22:28:22.568898+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100030' WHERE "shop_order"."id" = 30, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (30, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *50
            - *72
            - *73
            - *74
            - *75
            - [*76, 6]
            - [*77, 7]
            - [*78, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *33
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583302.2810419, length: 0.34563541412353516}
              changes:
              - table: *4
                row: ["29", "1", "1", ORD-100029, f2ba77b9-61e6-49ba-99fb-a2db69dfd424, "2026-12-29 22:28:22.39929+00"]
                count: 1
              - table: *4
                row: ["30", "1", "2", ORD-100030, "15774188-775e-4a00-99ba-12f740e99ff1", "2026-12-29 22:28:22.568898+00"]
                count: 1
              - table: *6
                row: ["129", "29", "1798583302"]
                count: 1
              - table: *6
                row: ["130", "30", "1798583302"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-29 22:28:22.521022+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10]}
            fault: null
            steps:
            - *28
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.779950+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:22.885003+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0e0774969328472ba580ec00389ac33d''::uuid, ''2026-12-29 22:28:22.895244+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100031' WHERE "shop_order"."id" = 31, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (31, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''79653bf87cfc46c0ab8a28dbf32c872c''::uuid, ''2026-12-29 22:28:22.939068+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100032' WHERE "shop_order"."id" = 32, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (32, 1798583302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *56
            - [&83 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&84 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&85 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *37
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583302.6702502, length: 0.301851749420166}
              changes:
              - table: *4
                row: ["31", "1", "1", ORD-100031, "0e077496-9328-472b-a580-ec00389ac33d", "2026-12-29 22:28:22.895244+00"]
                count: 1
              - table: *4
                row: ["32", "1", "2", ORD-100032, "79653bf8-7cfc-46c0-ab8a-28dbf32c872c", "2026-12-29 22:28:22.939068+00"]
                count: 1
              - table: *6
                row: ["131", "31", "1798583302"]
                count: 1
              - table: *6
                row: ["132", "32", "1798583302"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-29 22:28:22.77995+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14]}
            fault: null
            steps:
            - *28
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:23.066988+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''18182691a1904de5b10a6a66bc5f0d3d''::uuid, ''2026-12-29 22:28:23.076333+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100033' WHERE "shop_order"."id" = 33, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (33, 1798583303) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *79
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:23.203153+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b7c80200203e4d2ca0f28c765c4670f9''::uuid, ''2026-12-29 22:28:23.235093+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100034' WHERE "shop_order"."id" = 34, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (34, 1798583303) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *56
            - *57
            - *80
            - *81
            - *82
            - [*83, 6]
            - [*84, 7]
            - [*85, 5]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *37
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583302.996699, length: 0.31082701683044434}
              changes:
              - table: *4
                row: ["33", "1", "2", ORD-100033, "18182691-a190-4de5-b10a-6a66bc5f0d3d", "2026-12-29 22:28:23.076333+00"]
                count: 1
              - table: *4
                row: ["34", "1", "1", ORD-100034, b7c80200-203e-4d2c-a0f2-8c765c4670f9, "2026-12-29 22:28:23.235093+00"]
                count: 1
              - table: *6
                row: ["133", "33", "1798583303"]
                count: 1
              - table: *6
                row: ["134", "34", "1798583303"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-29 22:28:23.203153+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps:
          - *26
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:27.992043+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''57e0f02c9fc649978d0c4c970198d4e8''::uuid, ''2026-12-29 22:28:28.006104+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100055' WHERE "shop_order"."id" = 55, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (55, 1798583308) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          events: *86
          trace: *87
          reached: 0
          exchanges: *88
          endings: *89
          logs: {}
          state:
            clock: {start: 1798583307.8423042, length: 0.2662835121154785}
            changes:
            - table: *4
              row: ["55", "1", "1", ORD-100055, "57e0f02c-9fc6-4997-8d0c-4c970198d4e8", "2026-12-29 22:28:28.006104+00"]
              count: 1
            - table: *6
              row: ["155", "55", "1798583308"]
              count: 1
            - table: *7
              row: ["1", "4", "0", "2026-12-29 22:28:27.992043+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *26
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:28.441688+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''69d90f5d21e249868d7abcfe41d5cca7''::uuid, ''2026-12-29 22:28:28.460148+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100056' WHERE "shop_order"."id" = 56, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (56, 1798583308) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:28.441688+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:28.658782+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d7ed526629c44799a1b5454211877520''::uuid, ''2026-12-29 22:28:28.675875+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100057' WHERE "shop_order"."id" = 57, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (57, 1798583308) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583308.171326, length: 0.5500879287719727}
            changes:
            - table: *4
              row: ["56", "1", "1", ORD-100056, "69d90f5d-21e2-4986-8d7a-bcfe41d5cca7", "2026-12-29 22:28:28.460148+00"]
              count: 1
            - table: *4
              row: ["57", "1", "2", ORD-100057, d7ed5266-29c4-4799-a1b5-454211877520, "2026-12-29 22:28:28.675875+00"]
              count: 1
            - table: *6
              row: ["156", "56", "1798583308"]
              count: 1
            - table: *6
              row: ["157", "57", "1798583308"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:28.658782+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:28.854503+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''1eca720b22ac45cb912a069b7976f272''::uuid, ''2026-12-29 22:28:28.866641+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100058' WHERE "shop_order"."id" = 58, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (58, 1798583308) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *90
          trace: *91
          reached: 0
          exchanges: *92
          endings: *93
          logs: {}
          state:
            clock: {start: 1798583308.75643, length: 0.15886545181274414}
            changes:
            - table: *4
              row: ["58", "1", "2", ORD-100058, "1eca720b-22ac-45cb-912a-069b7976f272", "2026-12-29 22:28:28.866641+00"]
              count: 1
            - table: *6
              row: ["158", "58", "1798583308"]
              count: 1
            - table: *7
              row: ["1", "4", "0", "2026-12-29 22:28:28.854503+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-29 22:28:29.075289+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''26fd65af3ae54d8cbd3314d7868482c8''::uuid, ''2026-12-29 22:28:29.088658+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100059' WHERE "shop_order"."id" = 59, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (59, 1798583309) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-29 22:28:29.075289+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-29 22:28:29.253383+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3fb32c41d755472a84e3a229b0ca5158''::uuid, ''2026-12-29 22:28:29.261355+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100060' WHERE "shop_order"."id" = 60, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (60, 1798583309) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583308.95231, length: 0.3369276523590088}
            changes:
            - table: *4
              row: ["59", "1", "2", ORD-100059, "26fd65af-3ae5-4d8c-bd33-14d7868482c8", "2026-12-29 22:28:29.088658+00"]
              count: 1
            - table: *4
              row: ["60", "1", "1", ORD-100060, "3fb32c41-d755-472a-84e3-a229b0ca5158", "2026-12-29 22:28:29.261355+00"]
              count: 1
            - table: *6
              row: ["159", "59", "1798583309"]
              count: 1
            - table: *6
              row: ["160", "60", "1798583309"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-29 22:28:29.253383+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 157521163, occurrence: 0}, [&95 {file: dj.py, line: 165, function: save, is_package: false}, &94 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 4162202473, occurrence: 0}, [&96 {file: dj.py, line: 169, function: save, is_package: false}, *94]]]
          naming_table: [[157521163, *95], [4162202473, *96]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  aborted: null
