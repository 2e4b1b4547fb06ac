Checked:
  testbed:
    versions: [PostgreSQL 15.18, Redis 7.0.15]
    restart_reason: a later run of the same statements ended differently, so it keeps state in memory
    copy_reason: null
    is_seed_reused: false
    background_statements: 0
    background_tables: []
    heartbeats: []
    is_isolated: false
    bottleneck: null
    refusals: null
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
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:09:45.399435+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:09.787565+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''9c1de8fc722d44e9ba6816297ed425ed''::uuid, ''2026-12-31 19:10:09.810891+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744209) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:09.787565+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &21
        - &36 [&26 {id: &8 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [&27 {id: &55 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &38 [&28 {id: &60 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &70 [&29 {id: &61 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &71 [&30 {id: &62 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&31 {id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&32 {id: &6 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &33 [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &22 [&35 {slot: A, request: 'GET /cached?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &34 {slot: B, request: 'GET /cached?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744209.542376, length: 0.6554179191589355}
          changes:
          - table: &12
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["5", "1", "1", ORD-100005, "9c1de8fc-722d-44e9-ba68-16297ed425ed", "2026-12-31 19:10:09.810891+00"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["105", "5", "1798744209"]
            count: 1
          - table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:10:09.787565+00"]
            count: 1
          - &14
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:09:45.399435+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12387, 16045, 19236, 28177, 33107, 33921, 34163, 34785, 34815, 36095, 36397, 37157, 38187, 41363, 41897, 42581, 43883, 44537, 44977, 45175, 45747, 46097]
          delay_queues: []
          has_unread_keys: false
      - plan: &43 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &44 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:18.671948+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4cf3aae1214d4da1b59decc3a32c1f2f''::uuid, ''2026-12-31 19:10:18.692002+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744218) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:18.671948+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &84
        - &45 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &56 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &76 [&47 {id: &57 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &77 [&48 {id: &58 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &78 [&49 {id: &59 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&50 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&51 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &52 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &53 [&63 {slot: B, request: 'GET /cached?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /cached?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &54 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798744218.4246716, length: 0.6897706985473633}
          changes:
          - table: *12
            row: ["6", "1", "2", ORD-100006, "4cf3aae1-214d-4da1-b59d-ecc3a32c1f2f", "2026-12-31 19:10:18.692002+00"]
            count: 1
          - table: *13
            row: ["106", "6", "1798744218"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:10:18.671948+00"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - *17
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:27.947872+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''9a61243139294ff6bdea59997a90d2a5''::uuid, ''2026-12-31 19:10:27.968624+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744228) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:27.947872+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744227.7208467, length: 0.5587241649627686}
          changes:
          - table: *12
            row: ["7", "1", "1", ORD-100007, "9a612431-3929-4ff6-bdea-59997a90d2a5", "2026-12-31 19:10:27.968624+00"]
            count: 1
          - table: *13
            row: ["107", "7", "1798744228"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:10:27.947872+00"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:44.239874+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4b5099e7c9794b618f105e44f696d8a2''::uuid, ''2026-12-31 19:10:44.253768+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744244) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:44.239874+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744243.910216, length: 0.7921030521392822}
            changes:
            - table: *12
              row: ["10", "1", "1", ORD-100010, "4b5099e7-c979-4b61-8f10-5e44f696d8a2", "2026-12-31 19:10:44.253768+00"]
              count: 1
            - table: *13
              row: ["110", "10", "1798744244"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:10:44.239874+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:52.623223+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &75 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:52.623223+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4a45fd221b0644c69e4692a700217406''::uuid, ''2026-12-31 19:10:52.639943+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744252) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - *25
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Ended: B}]
          trace:
          - [*26, 1]
          - [*27, 2]
          - [*28, 3]
          - &39 [*29, 4]
          - &40 [*30, 5]
          - &41 [*31, 6]
          - [*32, 0]
          - *33
          reached: 0
          exchanges: &42 [*34, *35]
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744252.3722613, length: 0.35167694091796875}
            changes:
            - table: *12
              row: ["11", "1", "1", ORD-100011, "4a45fd22-1b06-44c6-9e46-92a700217406", "2026-12-31 19:10:52.639943+00"]
              count: 1
            - table: *13
              row: ["111", "11", "1798744252"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:10:52.623223+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:00.528731+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''392f68f79b33487fbfa59fecec97125c''::uuid, ''2026-12-31 19:11:00.556049+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744260) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:11:00.528731+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744260.2799585, length: 1.8893446922302246}
            changes:
            - table: *12
              row: ["12", "1", "1", ORD-100012, "392f68f7-9b33-487f-bfa5-9fecec97125c", "2026-12-31 19:11:00.556049+00"]
              count: 1
            - table: *13
              row: ["112", "12", "1798744260"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:11:00.528731+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:11.663982+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6799154f6c2c4ed5be5065d99340972f''::uuid, ''2026-12-31 19:11:11.694952+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:11:11.663982+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744271) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
          trace:
          - *36
          - *37
          - *38
          - *39
          - *40
          - *41
          - [*32, 3]
          - *33
          reached: 0
          exchanges: *42
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744271.4367704, length: 0.39179182052612305}
            changes:
            - table: *12
              row: ["13", "1", "1", ORD-100013, "6799154f-6c2c-4ed5-be50-65d99340972f", "2026-12-31 19:11:11.694952+00"]
              count: 1
            - table: *13
              row: ["113", "13", "1798744271"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:11:11.663982+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps:
          - *44
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:19.011608+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:11:19.011608+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4c61326e4e89413f95864787f23ead1a''::uuid, ''2026-12-31 19:11:19.031032+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744279) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *25
          - *24
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
          trace:
          - *45
          - *46
          - [*47, 3]
          - [*48, 4]
          - [*49, 5]
          - [*50, 6]
          - [*51, 2]
          - *52
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            clock: {start: 1798744278.7860324, length: 0.31063365936279297}
            changes:
            - table: *12
              row: ["14", "1", "2", ORD-100014, "4c61326e-4e89-413f-9586-4787f23ead1a", "2026-12-31 19:11:19.031032+00"]
              count: 1
            - table: *13
              row: ["114", "14", "1798744279"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:11:19.011608+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &64 {order: [A, B], pauses: [*55], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:35.835067+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:10:36.080335+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7ad74d8ac93e4959afe1922dbab46856''::uuid, ''2026-12-31 19:10:36.099126+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744236) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b500377ab692446496652de7c748f282''::uuid, ''2026-12-31 19:10:36.162062+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744236) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: &66 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &67
            - *36
            - [&72 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&73 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&74 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &68 [*35, *63]
            endings: &69 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798744235.5720248, length: 0.631157636642456}
              changes:
              - table: *12
                row: ["8", "1", "2", ORD-100008, "7ad74d8a-c93e-4959-afe1-922dbab46856", "2026-12-31 19:10:36.099126+00"]
                count: 1
              - table: *12
                row: ["9", "1", "1", ORD-100009, b500377a-b692-4464-9665-2de7c748f282, "2026-12-31 19:10:36.162062+00"]
                count: 1
              - table: *13
                row: ["108", "8", "1798744236"]
                count: 1
              - table: *13
                row: ["109", "9", "1798744236"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:10:35.835067+00"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *64
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:27.749721+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:27.980382+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6c25bb6c05724416a0e3782bb3c574c1''::uuid, ''2026-12-31 19:11:28.003907+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744288) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f48571b764ed43c0ad65f95497c2145e''::uuid, ''2026-12-31 19:11:28.088429+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798744288) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: *66
            trace: *67
            reached: 1
            exchanges: *68
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744287.4538043, length: 0.7091805934906006}
              changes:
              - table: *12
                row: ["15", "1", "2", ORD-100015, "6c25bb6c-0572-4416-a0e3-782bb3c574c1", "2026-12-31 19:11:28.003907+00"]
                count: 1
              - table: *12
                row: ["16", "1", "1", ORD-100016, f48571b7-64ed-43c0-ad65-f95497c2145e, "2026-12-31 19:11:28.088429+00"]
                count: 1
              - table: *13
                row: ["115", "15", "1798744288"]
                count: 1
              - table: *13
                row: ["116", "16", "1798744288"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:11:27.749721+00"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:36.210098+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''81c96e005e4a4193b0661226bedf359b''::uuid, ''2026-12-31 19:11:36.231258+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798744296) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *65
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:11:36.422290+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''1c74fee32e4e44bfad0367e673273fa1''::uuid, ''2026-12-31 19:11:36.484796+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798744296) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *36
            - *37
            - *38
            - *70
            - *71
            - [*72, 6]
            - [*73, 7]
            - [*74, 5]
            - [{id: *57, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *58, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *68
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744295.9412189, length: 0.5788748264312744}
              changes:
              - table: *12
                row: ["17", "1", "1", ORD-100017, "81c96e00-5e4a-4193-b066-1226bedf359b", "2026-12-31 19:11:36.231258+00"]
                count: 1
              - table: *12
                row: ["18", "1", "2", ORD-100018, "1c74fee3-2e4e-44bf-ad03-67e673273fa1", "2026-12-31 19:11:36.484796+00"]
                count: 1
              - table: *13
                row: ["117", "17", "1798744296"]
                count: 1
              - table: *13
                row: ["118", "18", "1798744296"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:11:36.42229+00"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*56], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:12:14.255426+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:12:14.420130+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''71b9abee74f24f77a342d44c709445c0''::uuid, ''2026-12-31 19:12:14.436629+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744334) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''64cf2ac90905445b8ebc9900792e518f''::uuid, ''2026-12-31 19:12:14.473177+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798744334) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *45
            - [&79 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&80 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *58, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&81 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &82 [*63, *35]
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744334.0240765, length: 0.5082921981811523}
              changes:
              - table: *12
                row: ["25", "1", "1", ORD-100025, "71b9abee-74f2-4f77-a342-d44c709445c0", "2026-12-31 19:12:14.436629+00"]
                count: 1
              - table: *12
                row: ["26", "1", "2", ORD-100026, "64cf2ac9-0905-445b-8ebc-9900792e518f", "2026-12-31 19:12:14.473177+00"]
                count: 1
              - table: *13
                row: ["125", "25", "1798744334"]
                count: 1
              - table: *13
                row: ["126", "26", "1798744334"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:12:14.255426+00"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:12:24.364791+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''010c1369c4c54f99a6597ced795dc3d5''::uuid, ''2026-12-31 19:12:24.391051+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798744344) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *75
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:12:24.662568+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0ab4572d03b54c69a32486567a8cc18c''::uuid, ''2026-12-31 19:12:24.700698+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798744344) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *45
            - *46
            - *76
            - *77
            - *78
            - [*79, 6]
            - [*80, 7]
            - [*81, 5]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *82
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744344.1320918, length: 0.6279950141906738}
              changes:
              - table: *12
                row: ["27", "1", "2", ORD-100027, "010c1369-c4c5-4f99-a659-7ced795dc3d5", "2026-12-31 19:12:24.391051+00"]
                count: 1
              - table: *12
                row: ["28", "1", "1", ORD-100028, "0ab4572d-03b5-4c69-a324-86567a8cc18c", "2026-12-31 19:12:24.700698+00"]
                count: 1
              - table: *13
                row: ["127", "27", "1798744344"]
                count: 1
              - table: *13
                row: ["128", "28", "1798744344"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:12:24.662568+00"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:13:36.038664+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d70367ed28db42cb9af5f23b144ce187''::uuid, ''2026-12-31 19:13:36.064912+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100038' WHERE "shop_order"."id" = 38, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (38, 1798744416) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:13:36.038664+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744415.8862534, length: 0.4564518928527832}
            changes:
            - table: *12
              row: ["38", "1", "1", ORD-100038, d70367ed-28db-42cb-9af5-f23b144ce187, "2026-12-31 19:13:36.064912+00"]
              count: 1
            - table: *13
              row: ["138", "38", "1798744416"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:13:36.038664+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps:
          - *44
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:13:42.753949+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''79ec2920b302419a83252a8d3d80402f''::uuid, ''2026-12-31 19:13:42.773015+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100039' WHERE "shop_order"."id" = 39, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (39, 1798744422) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *25
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:13:42.753949+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *83
          trace: *84
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            clock: {start: 1798744422.528364, length: 0.5640373229980469}
            changes:
            - table: *12
              row: ["39", "1", "2", ORD-100039, "79ec2920-b302-419a-8325-2a8d3d80402f", "2026-12-31 19:13:42.773015+00"]
              count: 1
            - table: *13
              row: ["139", "39", "1798744422"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:13:42.753949+00"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*8, [&87 {file: dj.py, line: 165, function: save, is_package: false}, &85 {file: dj.py, line: 382, function: cached, is_package: false}, &86 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*55, [&88 {file: dj.py, line: 169, function: save, is_package: false}, *85, *86]]]
          naming_table: [[157521163, *87], [4162202473, *88]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
