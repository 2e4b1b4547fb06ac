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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "5", "0", "'2026-12-31 19:08:52.7629+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:03.714636+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c26c45cc953040089c3d46b32971014a''::uuid, ''2026-12-31 19:09:03.741708+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744143) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:03.714636+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:03.909395+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f889a82636eb4dbd86bfd9c9a3a80cf8''::uuid, ''2026-12-31 19:09:03.915181+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744143) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &31
        - &40 [&52 {id: &15 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [&53 {id: &16 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&42 {id: &17 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &75 [&43 {id: &18 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [&44 {id: &19 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&45 {id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&46 {id: &9 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &47 [{id: &10 {actor: B, label: 4162202473, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &48 [{id: &11 {actor: B, label: 3174931216, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &49 [{id: &12 {actor: B, label: 798392757, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &50 [{id: &13 {actor: B, label: 3063399423, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &51 [{id: &14 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &32 [&22 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &21 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744143.45, length: 0.4876289367675781}
          changes:
          - table: &4
              name: shop_order
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["3", "1", "1", ORD-100003, c26c45cc-9530-4008-9c3d-46b32971014a, "2026-12-31 19:09:03.741708+00"]
            count: 1
          - table: *4
            row: ["4", "1", "2", ORD-100004, f889a826-36eb-4dbd-86bf-d9c9a3a80cf8, "2026-12-31 19:09:03.915181+00"]
            count: 1
          - table: &6
              name: shop_payment
              columns: [*5, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["103", "3", "1798744143"]
            count: 1
          - table: *6
            row: ["104", "4", "1798744143"]
            count: 1
          - table: &7
              name: shop_product
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "3", "0", "2026-12-31 19:09:03.909395+00"]
            count: 1
          - &24
            table: *7
            row: ["1", "5", "0", "2026-12-31 19:08:52.7629+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [12096, 23667, 26598, 28095, 32993, 34133, 34307, 36209, 36235, 37307, 38075, 38091, 39103, 39619, 40041, 40045, 41073, 43645, 44891, 45281, 45563, 46065]
          delay_queues: []
          has_unread_keys: false
      - plan: &33 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &34 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:04.305224+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''62222c15b108481a9a31f79690d056b4''::uuid, ''2026-12-31 19:09:04.316460+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744144) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:04.305224+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:04.625059+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''cb100bba17b947f2a180e9d7dcf4513a''::uuid, ''2026-12-31 19:09:04.643211+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744144) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &38
        - &58 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &81 [&62 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&63 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&64 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &65 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &66 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &67 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &68 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &69 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &39 [*21, *22]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744143.9969647, length: 0.7260451316833496}
          changes:
          - table: *4
            row: ["5", "1", "2", ORD-100005, "62222c15-b108-481a-9a31-f79690d056b4", "2026-12-31 19:09:04.31646+00"]
            count: 1
          - table: *4
            row: ["6", "1", "1", ORD-100006, cb100bba-17b9-47f2-a180-e9d7dcf4513a, "2026-12-31 19:09:04.643211+00"]
            count: 1
          - table: *6
            row: ["105", "5", "1798744144"]
            count: 1
          - table: *6
            row: ["106", "6", "1798744144"]
            count: 1
          - table: *7
            row: ["1", "3", "0", "2026-12-31 19:09:04.625059+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:04.974794+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''49cffcd5ef444b07b119e097ba7777f3''::uuid, ''2026-12-31 19:09:04.999463+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744145) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:04.974794+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:05.266095+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''eac09c656b9743b597a2704a989d1235''::uuid, ''2026-12-31 19:09:05.274675+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744145) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744144.7671378, length: 0.5793426036834717}
          changes:
          - table: *4
            row: ["7", "1", "1", ORD-100007, "49cffcd5-ef44-4b07-b119-e097ba7777f3", "2026-12-31 19:09:04.999463+00"]
            count: 1
          - table: *4
            row: ["8", "1", "2", ORD-100008, eac09c65-6b97-43b5-97a2-704a989d1235, "2026-12-31 19:09:05.274675+00"]
            count: 1
          - table: *6
            row: ["107", "7", "1798744145"]
            count: 1
          - table: *6
            row: ["108", "8", "1798744145"]
            count: 1
          - table: *7
            row: ["1", "3", "0", "2026-12-31 19:09:05.266095+00"]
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
          plan: *33
          fault: null
          steps:
          - *34
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:06.378883+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6d5db0bb359f41d99f2bbf74f4e3a025''::uuid, ''2026-12-31 19:09:06.405307+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744146) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:06.378883+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:06.600467+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''20b060908fc143a7bb7e375b0ad2581b''::uuid, ''2026-12-31 19:09:06.610587+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744146) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744146.2662058, length: 0.37543630599975586}
            changes:
            - table: *4
              row: ["11", "1", "2", ORD-100011, "6d5db0bb-359f-41d9-9f2b-bf74f4e3a025", "2026-12-31 19:09:06.405307+00"]
              count: 1
            - table: *4
              row: ["12", "1", "1", ORD-100012, "20b06090-8fc1-43a7-bb7e-375b0ad2581b", "2026-12-31 19:09:06.610587+00"]
              count: 1
            - table: *6
              row: ["111", "11", "1798744146"]
              count: 1
            - table: *6
              row: ["112", "12", "1798744146"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:06.600467+00"]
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
          plan: *26
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:06.949959+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''fd461056024644f49bcae7f4b46693cf''::uuid, ''2026-12-31 19:09:06.975395+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744147) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:06.949959+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:07.190451+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''906ea2cf728d46b593f889230ef3438e''::uuid, ''2026-12-31 19:09:07.202166+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744147) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744146.731748, length: 0.49175167083740234}
            changes:
            - table: *4
              row: ["13", "1", "1", ORD-100013, fd461056-0246-44f4-9bca-e7f4b46693cf, "2026-12-31 19:09:06.975395+00"]
              count: 1
            - table: *4
              row: ["14", "1", "2", ORD-100014, "906ea2cf-728d-46b5-93f8-89230ef3438e", "2026-12-31 19:09:07.202166+00"]
              count: 1
            - table: *6
              row: ["113", "13", "1798744147"]
              count: 1
            - table: *6
              row: ["114", "14", "1798744147"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:07.190451+00"]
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
          plan: *33
          fault: null
          steps:
          - *34
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:07.402463+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''fe276b195d974aa1bef6212ad8a12c2a''::uuid, ''2026-12-31 19:09:07.424110+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744147) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:07.402463+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:07.704205+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2f290f0306184cbc8180640b01a25607''::uuid, ''2026-12-31 19:09:07.728626+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798744147) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744147.2642055, length: 0.5342824459075928}
            changes:
            - table: *4
              row: ["15", "1", "2", ORD-100015, fe276b19-5d97-4aa1-bef6-212ad8a12c2a, "2026-12-31 19:09:07.42411+00"]
              count: 1
            - table: *4
              row: ["16", "1", "1", ORD-100016, "2f290f03-0618-4cbc-8180-640b01a25607", "2026-12-31 19:09:07.728626+00"]
              count: 1
            - table: *6
              row: ["115", "15", "1798744147"]
              count: 1
            - table: *6
              row: ["116", "16", "1798744147"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:07.704205+00"]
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
          plan: *26
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:08.152107+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:08.152107+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''dd4684438819410bb2e90fd982777b00''::uuid, ''2026-12-31 19:09:08.168786+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798744148) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:08.230969+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f2e1e7a74d8c4e0d86217251b8edb26d''::uuid, ''2026-12-31 19:09:08.248318+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798744148) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *40
          - *41
          - &54 [*42, 3]
          - &55 [*43, 4]
          - &56 [*44, 5]
          - &57 [*45, 6]
          - [*46, 2]
          - *47
          - *48
          - *49
          - *50
          - *51
          reached: 0
          exchanges: *32
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744147.881739, length: 0.4259910583496094}
            changes:
            - table: *4
              row: ["17", "1", "1", ORD-100017, dd468443-8819-410b-b2e9-0fd982777b00, "2026-12-31 19:09:08.168786+00"]
              count: 1
            - table: *4
              row: ["18", "1", "2", ORD-100018, f2e1e7a7-4d8c-4e0d-8621-7251b8edb26d, "2026-12-31 19:09:08.248318+00"]
              count: 1
            - table: *6
              row: ["117", "17", "1798744148"]
              count: 1
            - table: *6
              row: ["118", "18", "1798744148"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:08.230969+00"]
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
          plan: *26
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:08.498936+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e00532525fff4d80b433ef7a6e1999dc''::uuid, ''2026-12-31 19:09:08.513960+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798744148) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:08.498936+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:09.847007+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6370ef9daca94d2da548664edbab03d8''::uuid, ''2026-12-31 19:09:09.872358+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798744149) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744148.3466778, length: 1.6049411296844482}
            changes:
            - table: *4
              row: ["19", "1", "1", ORD-100019, e0053252-5fff-4d80-b433-ef7a6e1999dc, "2026-12-31 19:09:08.51396+00"]
              count: 1
            - table: *4
              row: ["20", "1", "2", ORD-100020, "6370ef9d-aca9-4d2d-a548-664edbab03d8", "2026-12-31 19:09:09.872358+00"]
              count: 1
            - table: *6
              row: ["119", "19", "1798744148"]
              count: 1
            - table: *6
              row: ["120", "20", "1798744149"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:09.847007+00"]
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
          plan: *26
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:10.293181+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &80 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:10.293181+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''8b258cb5cdfd41beb08849a24ad25dfc''::uuid, ''2026-12-31 19:09:10.305172+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798744150) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:10.380322+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''580d8783fdad43aa9b3da6296b576622''::uuid, ''2026-12-31 19:09:10.394700+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798744150) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*52, 1]
          - [*53, 2]
          - *54
          - *55
          - *56
          - *57
          - [*46, 0]
          - *47
          - *48
          - *49
          - *50
          - *51
          reached: 0
          exchanges: *39
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744150.0424771, length: 0.4366118907928467}
            changes:
            - table: *4
              row: ["21", "1", "1", ORD-100021, "8b258cb5-cdfd-41be-b088-49a24ad25dfc", "2026-12-31 19:09:10.305172+00"]
              count: 1
            - table: *4
              row: ["22", "1", "2", ORD-100022, "580d8783-fdad-43aa-9b3d-a6296b576622", "2026-12-31 19:09:10.3947+00"]
              count: 1
            - table: *6
              row: ["121", "21", "1798744150"]
              count: 1
            - table: *6
              row: ["122", "22", "1798744150"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:10.380322+00"]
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
          plan: *33
          fault: null
          steps:
          - *34
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:10.818392+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''81b62ae88d1e49f9a7b8190e22e9b911''::uuid, ''2026-12-31 19:09:10.835731+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:10.818392+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798744150) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:10.910999+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2e3a9bd96f5a469dad749174dd519f70''::uuid, ''2026-12-31 19:09:10.935279+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798744150) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - *58
          - *59
          - *60
          - *61
          - [*62, 5]
          - [*63, 6]
          - [*64, 4]
          - *65
          - *66
          - *67
          - *68
          - *69
          reached: 0
          exchanges: *39
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744150.6029148, length: 0.4425389766693115}
            changes:
            - table: *4
              row: ["23", "1", "2", ORD-100023, "81b62ae8-8d1e-49f9-a7b8-190e22e9b911", "2026-12-31 19:09:10.835731+00"]
              count: 1
            - table: *4
              row: ["24", "1", "1", ORD-100024, "2e3a9bd9-6f5a-469d-ad74-9174dd519f70", "2026-12-31 19:09:10.935279+00"]
              count: 1
            - table: *6
              row: ["123", "23", "1798744150"]
              count: 1
            - table: *6
              row: ["124", "24", "1798744150"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:10.910999+00"]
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
            plan: &70 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:05.904238+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:06.113519+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0cdd1566c2d54a71bd0d898ba49a42e5''::uuid, ''2026-12-31 19:09:06.130933+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744146) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''04f56a9670d144999ababb3eca727077''::uuid, ''2026-12-31 19:09:06.181086+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744146) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: &72 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &73
            - *40
            - [&77 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&78 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&79 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *32
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744145.5860538, length: 0.6402056217193604}
              changes:
              - table: *4
                row: ["10", "1", "1", ORD-100010, "04f56a96-70d1-4499-9aba-bb3eca727077", "2026-12-31 19:09:06.181086+00"]
                count: 1
              - table: *4
                row: ["9", "1", "2", ORD-100009, "0cdd1566-c2d5-4a71-bd0d-898ba49a42e5", "2026-12-31 19:09:06.130933+00"]
                count: 1
              - table: *6
                row: ["109", "9", "1798744146"]
                count: 1
              - table: *6
                row: ["110", "10", "1798744146"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-31 19:09:05.904238+00"]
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
          - plan: *70
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:11.419537+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:11.620085+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0df0548ae2024fd5b1417be2250aa513''::uuid, ''2026-12-31 19:09:11.631879+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744151) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''9397024f2cbf4d3da1b09ccf9198f4b1''::uuid, ''2026-12-31 19:09:11.728020+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798744151) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: *72
            trace: *73
            reached: 1
            exchanges: *32
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744151.1759598, length: 0.6399099826812744}
              changes:
              - table: *4
                row: ["25", "1", "2", ORD-100025, "0df0548a-e202-4fd5-b141-7be2250aa513", "2026-12-31 19:09:11.631879+00"]
                count: 1
              - table: *4
                row: ["26", "1", "1", ORD-100026, "9397024f-2cbf-4d3d-a1b0-9ccf9198f4b1", "2026-12-31 19:09:11.72802+00"]
                count: 1
              - table: *6
                row: ["125", "25", "1798744151"]
                count: 1
              - table: *6
                row: ["126", "26", "1798744151"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-31 19:09:11.419537+00"]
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
      - {Window: [[race, 1], {opener: *15, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:12.185912+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''74c6a2d695c14f979f867ec26b7fc4f7''::uuid, ''2026-12-31 19:09:12.234013+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798744152) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *71
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:12.519336+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0223ce98628346e88d67e834f2955d78''::uuid, ''2026-12-31 19:09:12.626546+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798744152) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *40
            - *41
            - *74
            - *75
            - *76
            - [*77, 6]
            - [*78, 7]
            - [*79, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *32
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744151.9471786, length: 0.7668647766113281}
              changes:
              - table: *4
                row: ["27", "1", "1", ORD-100027, "74c6a2d6-95c1-4f97-9f86-7ec26b7fc4f7", "2026-12-31 19:09:12.234013+00"]
                count: 1
              - table: *4
                row: ["28", "1", "2", ORD-100028, "0223ce98-6283-46e8-8d67-e834f2955d78", "2026-12-31 19:09:12.626546+00"]
                count: 1
              - table: *6
                row: ["127", "27", "1798744152"]
                count: 1
              - table: *6
                row: ["128", "28", "1798744152"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-31 19:09:12.519336+00"]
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
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *34
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:15.510962+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *80
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:15.778875+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d95cb8d158e1444f89b7048c598d4d9d''::uuid, ''2026-12-31 19:09:15.800524+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100035' WHERE "shop_order"."id" = 35, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (35, 1798744155) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b7d1fb69832040f9a402aac189057e79''::uuid, ''2026-12-31 19:09:15.940924+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100036' WHERE "shop_order"."id" = 36, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (36, 1798744155) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *58
            - [&82 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&83 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&84 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *39
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744155.2799447, length: 0.7245252132415771}
              changes:
              - table: *4
                row: ["35", "1", "1", ORD-100035, d95cb8d1-58e1-444f-89b7-048c598d4d9d, "2026-12-31 19:09:15.800524+00"]
                count: 1
              - table: *4
                row: ["36", "1", "2", ORD-100036, b7d1fb69-8320-40f9-a402-aac189057e79, "2026-12-31 19:09:15.940924+00"]
                count: 1
              - table: *6
                row: ["135", "35", "1798744155"]
                count: 1
              - table: *6
                row: ["136", "36", "1798744155"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-31 19:09:15.510962+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *34
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:16.304423+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''708d11c443a14b5598b8960df17ebeef''::uuid, ''2026-12-31 19:09:16.318887+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100037' WHERE "shop_order"."id" = 37, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (37, 1798744156) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *80
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:16.529809+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d5f6ad0f896d446694053257d07a1c68''::uuid, ''2026-12-31 19:09:16.584016+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100038' WHERE "shop_order"."id" = 38, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (38, 1798744156) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *58
            - *59
            - *60
            - *61
            - *81
            - [*82, 6]
            - [*83, 7]
            - [*84, 5]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *39
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744156.1167266, length: 0.5447421073913574}
              changes:
              - table: *4
                row: ["37", "1", "2", ORD-100037, "708d11c4-43a1-4b55-98b8-960df17ebeef", "2026-12-31 19:09:16.318887+00"]
                count: 1
              - table: *4
                row: ["38", "1", "1", ORD-100038, d5f6ad0f-896d-4466-9405-3257d07a1c68, "2026-12-31 19:09:16.584016+00"]
                count: 1
              - table: *6
                row: ["137", "37", "1798744156"]
                count: 1
              - table: *6
                row: ["138", "38", "1798744156"]
                count: 1
              - table: *7
                row: ["1", "4", "0", "2026-12-31 19:09:16.529809+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:30.122439+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6aae3d98d7ba40edb6f998fbba6a0219''::uuid, ''2026-12-31 19:09:30.131271+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100055' WHERE "shop_order"."id" = 55, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (55, 1798744170) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:30.122439+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:30.395030+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''af684c5c7a9c49598062771564888d86''::uuid, ''2026-12-31 19:09:30.410976+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100056' WHERE "shop_order"."id" = 56, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (56, 1798744170) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744169.9399617, length: 0.5435521602630615}
            changes:
            - table: *4
              row: ["55", "1", "1", ORD-100055, "6aae3d98-d7ba-40ed-b6f9-98fbba6a0219", "2026-12-31 19:09:30.131271+00"]
              count: 1
            - table: *4
              row: ["56", "1", "2", ORD-100056, af684c5c-7a9c-4959-8062-771564888d86, "2026-12-31 19:09:30.410976+00"]
              count: 1
            - table: *6
              row: ["155", "55", "1798744170"]
              count: 1
            - table: *6
              row: ["156", "56", "1798744170"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:30.39503+00"]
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
          plan: *33
          fault: null
          steps:
          - *34
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 4, "views" = 0, "updated" = ''2026-12-31 19:09:30.750151+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''5acd6bfd7fe84c659fbfc6e7105b8459''::uuid, ''2026-12-31 19:09:30.761806+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100057' WHERE "shop_order"."id" = 57, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (57, 1798744170) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "4", "0", "'2026-12-31 19:09:30.750151+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 3, "views" = 0, "updated" = ''2026-12-31 19:09:31.088861+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''26fe69fe197046e2996f71547cb26dcb''::uuid, ''2026-12-31 19:09:31.104713+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100058' WHERE "shop_order"."id" = 58, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (58, 1798744171) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744170.5615675, length: 0.6113326549530029}
            changes:
            - table: *4
              row: ["57", "1", "2", ORD-100057, "5acd6bfd-7fe8-4c65-9fbf-c6e7105b8459", "2026-12-31 19:09:30.761806+00"]
              count: 1
            - table: *4
              row: ["58", "1", "1", ORD-100058, "26fe69fe-1970-46e2-996f-71547cb26dcb", "2026-12-31 19:09:31.104713+00"]
              count: 1
            - table: *6
              row: ["157", "57", "1798744170"]
              count: 1
            - table: *6
              row: ["158", "58", "1798744171"]
              count: 1
            - table: *7
              row: ["1", "3", "0", "2026-12-31 19:09:31.088861+00"]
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
          traces: [[*15, [&86 {file: dj.py, line: 165, function: save, is_package: false}, &85 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*16, [&87 {file: dj.py, line: 169, function: save, is_package: false}, *85]]]
          naming_table: [[157521163, *86], [4162202473, *87]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
