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
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [0, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &33 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "0", "'2026-12-29 22:20:41.748435+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &10 {Sql: [[UPDATE "shop_product" SET "views" = 1 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &3 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ea7f5e7170d54d7c836644f3ebb86ac9''::uuid, ''2026-12-29 22:20:49.616968+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798582849) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "1", "'2026-12-29 22:20:41.748435+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &12 {Sql: [[UPDATE "shop_product" SET "views" = 2 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''e965dae68de743d6b397ed626171970b''::uuid, ''2026-12-29 22:20:49.716743+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798582849) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &47
        - &56 [{id: &20 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [{id: &21 {actor: A, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &58 [{id: &22 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &59 [&70 {id: &23 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &111 [&60 {id: &24 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &112 [&61 {id: &25 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&62 {id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&63 {id: &13 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &64 [{id: &14 {actor: B, label: 1981526990, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &65 [{id: &15 {actor: B, label: 122991467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &66 [{id: &16 {actor: B, label: 3174931216, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &67 [{id: &17 {actor: B, label: 798392757, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &68 [{id: &18 {actor: B, label: 3063399423, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &69 [{id: &19 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &48 [&28 {slot: A, request: 'GET /view_counter?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &27 {slot: B, request: 'GET /view_counter?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &29 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798582849.5063396, length: 0.2242870330810547}
          changes:
          - table: &5
              name: shop_order
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["3", "1", "1", ORD-100003, ea7f5e71-70d5-4d7c-8366-44f3ebb86ac9, "2026-12-29 22:20:49.616968+00"]
            count: 1
          - table: *5
            row: ["4", "1", "2", ORD-100004, e965dae6-8de7-43d6-b397-ed626171970b, "2026-12-29 22:20:49.716743+00"]
            count: 1
          - table: &7
              name: shop_payment
              columns: [*6, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["103", "3", "1798582849"]
            count: 1
          - table: *7
            row: ["104", "4", "1798582849"]
            count: 1
          - &30
            table: &8
              name: shop_product
              columns: [*6, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "3", "2", "2026-12-29 22:20:41.748435+00"]
            count: 1
          - &31
            table: *8
            row: ["1", "5", "0", "2026-12-29 22:20:41.748435+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &32 [15702, 17044, 28520, 29246, 33131, 33795, 34039, 34169, 34473, 36129, 36163, 36581, 37291, 38479, 40011, 40097, 40857, 41381, 41611, 41681, 44917, 45911]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cf23c64144b34cf2b4d11b7c9a7b7462''::uuid, ''2026-12-29 22:20:49.794233+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798582849) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''987e29a0894748debaf28622f1b80295''::uuid, ''2026-12-29 22:20:49.907688+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798582849) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &54
        - &74 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &115 [&75 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &129 [&76 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &130 [&77 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &131 [&78 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &132 [&79 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&80 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&81 {id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &82 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &83 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &84 [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &85 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &86 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &87 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &55 [*27, *28]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798582849.742637, length: 0.19732427597045898}
          changes:
          - table: *5
            row: ["5", "1", "2", ORD-100005, cf23c641-44b3-4cf2-b4d1-1b7c9a7b7462, "2026-12-29 22:20:49.794233+00"]
            count: 1
          - table: *5
            row: ["6", "1", "1", ORD-100006, "987e29a0-8947-48de-baf2-8622f1b80295", "2026-12-29 22:20:49.907688+00"]
            count: 1
          - table: *7
            row: ["105", "5", "1798582849"]
            count: 1
          - table: *7
            row: ["106", "6", "1798582849"]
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *33
        - *34
        - *35
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''aee84675a2704df5a4c6183ab763026f''::uuid, ''2026-12-29 22:20:50.081959+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*28]
        endings: {A: *4}
        logs: {}
        state:
          clock: {start: 1798582849.9707692, length: 0.12842321395874023}
          changes:
          - table: *5
            row: ["7", "1", "1", ORD-100007, aee84675-a270-4df5-a4c6-183ab763026f, "2026-12-29 22:20:50.081959+00"]
            count: 1
          - table: *7
            row: ["107", "7", "1798582850"]
            count: 1
          - &41
            table: *8
            row: ["1", "4", "1", "2026-12-29 22:20:41.748435+00"]
            count: 1
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *37
        - *38
        - *39
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c82dac6847044773a98a4e80ea1b7d21''::uuid, ''2026-12-29 22:20:50.244091+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *40
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace:
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*27]
        endings: {B: *4}
        logs: {}
        state:
          clock: {start: 1798582850.1151927, length: 0.1711738109588623}
          changes:
          - table: *5
            row: ["8", "1", "2", ORD-100008, c82dac68-4704-4773-a98a-4e80ea1b7d21, "2026-12-29 22:20:50.244091+00"]
            count: 1
          - table: *7
            row: ["108", "8", "1798582850"]
            count: 1
          - *41
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *33
        - *34
        - *35
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e018654cb2d2463e9d913bfe6e5680cc''::uuid, ''2026-12-29 22:20:50.374966+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *42
        - *43
        - *44
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f00f934882414cc4a701be4d483612f0''::uuid, ''2026-12-29 22:20:50.501196+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        events: *46
        trace: *47
        reached: 0
        exchanges: *48
        endings: *29
        logs: {}
        state:
          clock: {start: 1798582850.3177116, length: 0.21391797065734863}
          changes:
          - table: *5
            row: ["10", "1", "2", ORD-100010, f00f9348-8241-4cc4-a701-be4d483612f0, "2026-12-29 22:20:50.501196+00"]
            count: 1
          - table: *5
            row: ["9", "1", "1", ORD-100009, e018654c-b2d2-463e-9d91-3bfe6e5680cc, "2026-12-29 22:20:50.374966+00"]
            count: 1
          - table: *7
            row: ["109", "9", "1798582850"]
            count: 1
          - table: *7
            row: ["110", "10", "1798582850"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *37
          - *38
          - *39
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''030625d3cbb24f05bfa75c1ee851b47c''::uuid, ''2026-12-29 22:20:51.085271+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *49
          - *50
          - *51
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f03b02127d8f47e48fa16c12f3edb10c''::uuid, ''2026-12-29 22:20:51.238804+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *52
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582850.9559834, length: 0.3316981792449951}
            changes:
            - table: *5
              row: ["13", "1", "2", ORD-100013, "030625d3-cbb2-4f05-bfa7-5c1ee851b47c", "2026-12-29 22:20:51.085271+00"]
              count: 1
            - table: *5
              row: ["14", "1", "1", ORD-100014, f03b0212-7d8f-47e4-8fa1-6c12f3edb10c, "2026-12-29 22:20:51.238804+00"]
              count: 1
            - table: *7
              row: ["113", "13", "1798582851"]
              count: 1
            - table: *7
              row: ["114", "14", "1798582851"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''62a4a9f027f84eb79445b1a3489fecf0''::uuid, ''2026-12-29 22:20:51.454353+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *42
          - *43
          - *44
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''09b42338a8604dc19f1df26524b78e05''::uuid, ''2026-12-29 22:20:51.633572+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: *48
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582851.3100536, length: 0.3604753017425537}
            changes:
            - table: *5
              row: ["15", "1", "1", ORD-100015, "62a4a9f0-27f8-4eb7-9445-b1a3489fecf0", "2026-12-29 22:20:51.454353+00"]
              count: 1
            - table: *5
              row: ["16", "1", "2", ORD-100016, "09b42338-a860-4dc1-9f1d-f26524b78e05", "2026-12-29 22:20:51.633572+00"]
              count: 1
            - table: *7
              row: ["115", "15", "1798582851"]
              count: 1
            - table: *7
              row: ["116", "16", "1798582851"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *37
          - *38
          - *39
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''2c80325783b74912995c193fb9685fe6''::uuid, ''2026-12-29 22:20:51.827342+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *49
          - *50
          - *51
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''badbdd06441549128d6b5db52aa86a8d''::uuid, ''2026-12-29 22:20:51.947121+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798582851) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *52
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582851.7249713, length: 0.24014663696289062}
            changes:
            - table: *5
              row: ["17", "1", "2", ORD-100017, "2c803257-83b7-4912-995c-193fb9685fe6", "2026-12-29 22:20:51.827342+00"]
              count: 1
            - table: *5
              row: ["18", "1", "1", ORD-100018, badbdd06-4415-4912-8d6b-5db52aa86a8d, "2026-12-29 22:20:51.947121+00"]
              count: 1
            - table: *7
              row: ["117", "17", "1798582851"]
              count: 1
            - table: *7
              row: ["118", "18", "1798582851"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6883089ea04c45a09557768cf298c1b7''::uuid, ''2026-12-29 22:20:52.072791+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798582852) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *43
          - *44
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a6ebc30a260941f5a970c2166e2a3264''::uuid, ''2026-12-29 22:20:52.118177+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798582852) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
          trace:
          - *56
          - *57
          - *58
          - *59
          - &71 [*60, 5]
          - &72 [*61, 6]
          - &73 [*62, 7]
          - [*63, 4]
          - *64
          - *65
          - *66
          - *67
          - *68
          - *69
          reached: 0
          exchanges: *48
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582851.9753022, length: 0.17224597930908203}
            changes:
            - table: *5
              row: ["19", "1", "1", ORD-100019, "6883089e-a04c-45a0-9557-768cf298c1b7", "2026-12-29 22:20:52.072791+00"]
              count: 1
            - table: *5
              row: ["20", "1", "2", ORD-100020, a6ebc30a-2609-41f5-a970-c2166e2a3264, "2026-12-29 22:20:52.118177+00"]
              count: 1
            - table: *7
              row: ["119", "19", "1798582852"]
              count: 1
            - table: *7
              row: ["120", "20", "1798582852"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''97a04a42189a424cb4ec7c8fc7196729''::uuid, ''2026-12-29 22:20:52.307487+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798582852) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *42
          - *43
          - *44
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b1dec093c1324dabb04a967e055ec908''::uuid, ''2026-12-29 22:20:53.548701+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798582853) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: *48
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582852.1716015, length: 1.4095392227172852}
            changes:
            - table: *5
              row: ["21", "1", "1", ORD-100021, "97a04a42-189a-424c-b4ec-7c8fc7196729", "2026-12-29 22:20:52.307487+00"]
              count: 1
            - table: *5
              row: ["22", "1", "2", ORD-100022, b1dec093-c132-4dab-b04a-967e055ec908, "2026-12-29 22:20:53.548701+00"]
              count: 1
            - table: *7
              row: ["121", "21", "1798582852"]
              count: 1
            - table: *7
              row: ["122", "22", "1798582853"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - *42
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e20663a1b44e405ab7146f8ff92bf738''::uuid, ''2026-12-29 22:20:53.779082+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798582853) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *43
          - *44
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0d0319bba6a04a22a709ad6e3c3ba761''::uuid, ''2026-12-29 22:20:53.865206+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798582853) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
          trace:
          - *56
          - *57
          - *58
          - [*70, 4]
          - *71
          - *72
          - *73
          - [*63, 3]
          - *64
          - *65
          - *66
          - *67
          - *68
          - *69
          reached: 0
          exchanges: *48
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582853.6145508, length: 0.28882622718811035}
            changes:
            - table: *5
              row: ["23", "1", "1", ORD-100023, e20663a1-b44e-405a-b714-6f8ff92bf738, "2026-12-29 22:20:53.779082+00"]
              count: 1
            - table: *5
              row: ["24", "1", "2", ORD-100024, "0d0319bb-a6a0-4a22-a709-ad6e3c3ba761", "2026-12-29 22:20:53.865206+00"]
              count: 1
            - table: *7
              row: ["123", "23", "1798582853"]
              count: 1
            - table: *7
              row: ["124", "24", "1798582853"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *37
          - *49
          - *38
          - *39
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''351f5f26d7fe48078fa78a823b44f2f5''::uuid, ''2026-12-29 22:20:54.061921+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *50
          - *51
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6761129df6254497bd11a73591c8e7ab''::uuid, ''2026-12-29 22:20:54.135183+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *52
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
          trace:
          - *74
          - [*75, 2]
          - [*76, 3]
          - [*77, 4]
          - [*78, 5]
          - [*79, 6]
          - [*80, 7]
          - [*81, 1]
          - *82
          - *83
          - *84
          - *85
          - *86
          - *87
          reached: 0
          exchanges: *55
          endings: *29
          logs: {}
          state:
            clock: {start: 1798582853.9300234, length: 0.24350547790527344}
            changes:
            - table: *5
              row: ["25", "1", "2", ORD-100025, "351f5f26-d7fe-4807-8fa7-8a823b44f2f5", "2026-12-29 22:20:54.061921+00"]
              count: 1
            - table: *5
              row: ["26", "1", "1", ORD-100026, "6761129d-f625-4497-bd11-a73591c8e7ab", "2026-12-29 22:20:54.135183+00"]
              count: 1
            - table: *7
              row: ["125", "25", "1798582854"]
              count: 1
            - table: *7
              row: ["126", "26", "1798582854"]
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
            plan: &88 {order: [A, B], pauses: [*21]}
            fault: null
            steps:
            - *33
            - *34
            - &89 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &90 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &91 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c8ac4705a0c3450e9064346ea9781af7''::uuid, ''2026-12-29 22:20:50.860997+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &92 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &93 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''79805e0672df40a7b7d07e125c43aa0f''::uuid, ''2026-12-29 22:20:50.897364+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798582850) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &95 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &96
            - *56
            - [&98 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&99 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&100 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&101 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&102 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&103 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&104 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&105 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &106 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &107 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &108 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &109 [&113 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *48
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582850.6379573, length: 0.28544116020202637}
              changes:
              - table: *5
                row: ["11", "1", "2", ORD-100011, c8ac4705-a0c3-450e-9064-346ea9781af7, "2026-12-29 22:20:50.860997+00"]
                count: 1
              - table: *5
                row: ["12", "1", "1", ORD-100012, "79805e06-72df-40a7-b7d0-7e125c43aa0f", "2026-12-29 22:20:50.897364+00"]
                count: 1
              - table: *7
                row: ["111", "11", "1798582850"]
                count: 1
              - table: *7
                row: ["112", "12", "1798582850"]
                count: 1
              - &97
                table: *8
                row: ["1", "3", "1", "2026-12-29 22:20:41.748435+00"]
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
          - plan: *88
            fault: null
            steps:
            - *33
            - *34
            - *89
            - *90
            - *91
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7054a8079b484c25ba8c4aeced04c09e''::uuid, ''2026-12-29 22:20:54.492872+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            - *93
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''64f2fd5764414fce80147b6a1634b881''::uuid, ''2026-12-29 22:20:54.535193+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            events: *95
            trace: *96
            reached: 1
            exchanges: *48
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582854.2022698, length: 0.3586461544036865}
              changes:
              - table: *5
                row: ["27", "1", "2", ORD-100027, "7054a807-9b48-4c25-ba8c-4aeced04c09e", "2026-12-29 22:20:54.492872+00"]
                count: 1
              - table: *5
                row: ["28", "1", "1", ORD-100028, "64f2fd57-6441-4fce-8014-7b6a1634b881", "2026-12-29 22:20:54.535193+00"]
                count: 1
              - table: *7
                row: ["127", "27", "1798582854"]
                count: 1
              - table: *7
                row: ["128", "28", "1798582854"]
                count: 1
              - *97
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22]}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - &110 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &114 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "1", "'2026-12-29 22:20:41.748435+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''611a13326df2481e9b69560f9524d861''::uuid, ''2026-12-29 22:20:54.803836+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100029' WHERE "shop_order"."id" = 29, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (29, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b0c7dc71ac8f4805a353e936348bce6e''::uuid, ''2026-12-29 22:20:54.837212+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100030' WHERE "shop_order"."id" = 30, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (30, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *56
            - *57
            - [*98, 3]
            - [*99, 4]
            - [*100, 5]
            - [*101, 6]
            - [*102, 7]
            - [*103, 8]
            - [*104, 9]
            - [*105, 2]
            - *106
            - *107
            - *108
            - *109
            reached: 1
            exchanges: *48
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582854.581491, length: 0.2860853672027588}
              changes:
              - table: *5
                row: ["29", "1", "2", ORD-100029, "611a1332-6df2-481e-9b69-560f9524d861", "2026-12-29 22:20:54.803836+00"]
                count: 1
              - table: *5
                row: ["30", "1", "1", ORD-100030, b0c7dc71-ac8f-4805-a353-e936348bce6e, "2026-12-29 22:20:54.837212+00"]
                count: 1
              - table: *7
                row: ["129", "29", "1798582854"]
                count: 1
              - table: *7
                row: ["130", "30", "1798582854"]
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
            plan: {order: [A, B], pauses: [*26]}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0aa70b7d7c1c4004b469496657e556ee''::uuid, ''2026-12-29 22:20:54.972945+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100031' WHERE "shop_order"."id" = 31, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (31, 1798582854) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *110
            - *43
            - *44
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6d0f1d789bbc49aea31e01e58bbaf80d''::uuid, ''2026-12-29 22:20:55.137565+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100032' WHERE "shop_order"."id" = 32, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (32, 1798582855) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *56
            - *57
            - *58
            - *59
            - *111
            - *112
            - [*98, 7]
            - [*99, 8]
            - [*113, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *48
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582854.8986588, length: 0.27028942108154297}
              changes:
              - table: *5
                row: ["31", "1", "1", ORD-100031, "0aa70b7d-7c1c-4004-b469-496657e556ee", "2026-12-29 22:20:54.972945+00"]
                count: 1
              - table: *5
                row: ["32", "1", "2", ORD-100032, "6d0f1d78-9bbc-49ae-a31e-01e58bbaf80d", "2026-12-29 22:20:55.137565+00"]
                count: 1
              - table: *7
                row: ["131", "31", "1798582854"]
                count: 1
              - table: *7
                row: ["132", "32", "1798582855"]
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
            plan: {order: [B, A], pauses: [*14]}
            fault: null
            steps:
            - *37
            - *38
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''342c5f85cf264aa990a530dd60e7c010''::uuid, ''2026-12-29 22:20:55.395767+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100033' WHERE "shop_order"."id" = 33, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (33, 1798582855) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''52a1f30fd9e04b5aa652b25f01025536''::uuid, ''2026-12-29 22:20:55.479113+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100034' WHERE "shop_order"."id" = 34, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (34, 1798582855) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *74
            - [&116 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&117 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&118 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&119 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&120 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&121 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&122 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&123 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &124 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &125 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &126 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &127 [&133 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *55
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582855.1910918, length: 0.3276510238647461}
              changes:
              - table: *5
                row: ["33", "1", "1", ORD-100033, "342c5f85-cf26-4aa9-90a5-30dd60e7c010", "2026-12-29 22:20:55.395767+00"]
                count: 1
              - table: *5
                row: ["34", "1", "2", ORD-100034, "52a1f30f-d9e0-4b5a-a652-b25f01025536", "2026-12-29 22:20:55.479113+00"]
                count: 1
              - table: *7
                row: ["133", "33", "1798582855"]
                count: 1
              - table: *7
                row: ["134", "34", "1798582855"]
                count: 1
              - *97
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - &128 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *114, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *51
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d560d98307f7422785e7765e821fe204''::uuid, ''2026-12-29 22:20:55.816989+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100035' WHERE "shop_order"."id" = 35, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (35, 1798582855) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b347af80627f4ff394d9caa0949db404''::uuid, ''2026-12-29 22:20:55.853953+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100036' WHERE "shop_order"."id" = 36, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (36, 1798582855) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *74
            - *115
            - [*116, 3]
            - [*117, 4]
            - [*118, 5]
            - [*119, 6]
            - [*120, 7]
            - [*121, 8]
            - [*122, 9]
            - [*123, 2]
            - *124
            - *125
            - *126
            - *127
            reached: 1
            exchanges: *55
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582855.5476484, length: 0.3342456817626953}
              changes:
              - table: *5
                row: ["35", "1", "1", ORD-100035, d560d983-07f7-4227-85e7-765e821fe204, "2026-12-29 22:20:55.816989+00"]
                count: 1
              - table: *5
                row: ["36", "1", "2", ORD-100036, b347af80-627f-4ff3-94d9-caa0949db404, "2026-12-29 22:20:55.853953+00"]
                count: 1
              - table: *7
                row: ["135", "35", "1798582855"]
                count: 1
              - table: *7
                row: ["136", "36", "1798582855"]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*19]}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''276158e797ce4994b7f34e8aef2dd221''::uuid, ''2026-12-29 22:20:56.009416+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100037' WHERE "shop_order"."id" = 37, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (37, 1798582856) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *128
            - *50
            - *51
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''5bcab71d3a454436b672b178b2492551''::uuid, ''2026-12-29 22:20:56.172622+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100038' WHERE "shop_order"."id" = 38, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (38, 1798582856) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *74
            - *115
            - *129
            - *130
            - *131
            - *132
            - [*116, 7]
            - [*117, 8]
            - [*133, 6]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *55
            endings: *29
            logs: {}
            state:
              clock: {start: 1798582855.9074712, length: 0.295135498046875}
              changes:
              - table: *5
                row: ["37", "1", "2", ORD-100037, "276158e7-97ce-4994-b7f3-4e8aef2dd221", "2026-12-29 22:20:56.009416+00"]
                count: 1
              - table: *5
                row: ["38", "1", "1", ORD-100038, "5bcab71d-3a45-4436-b672-b178b2492551", "2026-12-29 22:20:56.172622+00"]
                count: 1
              - table: *7
                row: ["137", "37", "1798582856"]
                count: 1
              - table: *7
                row: ["138", "38", "1798582856"]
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
          number: 6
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
          traces: [[{actor: A, label: 157521163, occurrence: 0}, [&135 {file: dj.py, line: 276, function: view_counter, is_package: false}, &134 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 1981526990, occurrence: 0}, [&136 {file: dj.py, line: 277, function: view_counter, is_package: false}, *134]]]
          naming_table: [[157521163, *135], [1981526990, *136]]
        fix: Untried
  unchecked: []
  aborted: null
