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
        - &19 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:31:27.025212+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &6 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b1fc7c18132b4b80a829757690ccbb80''::uuid, ''2026-12-29 22:31:37.838028+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583497) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:31:27.025212+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &38
        - &41 [{id: &10 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&49 {id: &22 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &75 [&43 {id: &23 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &76 [&44 {id: &24 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &77 [&45 {id: &25 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&46 {id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&47 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &48 [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &39 [&26 {slot: A, request: 'GET /rowcount_ignored?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /rowcount_ignored?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &40 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583497.6705997, length: 0.31144142150878906}
          changes:
          - table: &14
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, b1fc7c18-132b-4b80-a829-757690ccbb80, "2026-12-29 22:31:37.838028+00"]
            count: 1
          - table: &15
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583497"]
            count: 1
          - &16
            table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:31:27.025212+00"]
            count: 1
          - &17
            table: *4
            row: ["1", "1", "0", "2026-12-29 22:31:27.025212+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [14334, 15488, 15621, 21725, 33237, 33763, 34091, 34381, 35741, 36605, 36989, 38769, 39907, 40779, 41339, 42531, 42631, 42731, 44013, 44857, 45403, 45487]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &27 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4879265c70d942218ab44657780b4750''::uuid, ''2026-12-29 22:31:38.169698+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583498) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &56 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [{id: &30 {actor: B, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &58 [{id: &31 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &59 [{id: &32 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &82 [&60 {id: &33 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&61 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&62 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &63 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &64 [&34 {slot: B, request: 'GET /rowcount_ignored?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /rowcount_ignored?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &65 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798583498.0086966, length: 0.47640275955200195}
          changes:
          - table: *14
            row: ["3", "1", "2", ORD-100003, "4879265c-70d9-4221-8ab4-4657780b4750", "2026-12-29 22:31:38.169698+00"]
            count: 1
          - table: *15
            row: ["103", "3", "1798583498"]
            count: 1
          - *16
          - *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *19
        - *20
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''31e5aece20704beda906a40efc6da5f2''::uuid, ''2026-12-29 22:31:38.788521+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583498) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*26]
        endings: {A: *13}
        logs: {}
        state:
          clock: {start: 1798583498.5138652, length: 0.36138916015625}
          changes:
          - table: *14
            row: ["4", "1", "1", ORD-100004, "31e5aece-2070-4bed-a906-a40efc6da5f2", "2026-12-29 22:31:38.788521+00"]
            count: 1
          - table: *15
            row: ["104", "4", "1798583498"]
            count: 1
          - *16
          - *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *27
        - *28
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0f62ba4c78eb479e98611abc5da409e6''::uuid, ''2026-12-29 22:31:39.183855+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583499) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*34]
        endings: {B: *13}
        logs: {}
        state:
          clock: {start: 1798583498.9340918, length: 0.30252766609191895}
          changes:
          - table: *14
            row: ["5", "1", "2", ORD-100005, "0f62ba4c-78eb-479e-9861-1abc5da409e6", "2026-12-29 22:31:39.183855+00"]
            count: 1
          - table: *15
            row: ["105", "5", "1798583499"]
            count: 1
          - *16
          - *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *19
        - *20
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''37b54de2cf2a4aa2ae2f0783a75e4a94''::uuid, ''2026-12-29 22:31:39.537781+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583499) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - *35
        - *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *40
        logs: {}
        state:
          clock: {start: 1798583499.278332, length: 0.48664379119873047}
          changes:
          - table: *14
            row: ["6", "1", "1", ORD-100006, "37b54de2-cf2a-4aa2-ae2f-0783a75e4a94", "2026-12-29 22:31:39.537781+00"]
            count: 1
          - table: *15
            row: ["106", "6", "1798583499"]
            count: 1
          - *16
          - *17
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *19
          - *20
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2fab440536b242598ebcd870f0d1996a''::uuid, ''2026-12-29 22:31:40.742244+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583500) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *35
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583500.3708198, length: 0.5623538494110107}
            changes:
            - table: *14
              row: ["9", "1", "1", ORD-100009, "2fab4405-36b2-4259-8ebc-d870f0d1996a", "2026-12-29 22:31:40.742244+00"]
              count: 1
            - table: *15
              row: ["109", "9", "1798583500"]
              count: 1
            - *16
            - *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *19
          - *20
          - *35
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''703bc656b4e74b748f1ab098c0218635''::uuid, ''2026-12-29 22:31:41.256954+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583501) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *36
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
          trace:
          - *41
          - *42
          - &50 [*43, 3]
          - &51 [*44, 4]
          - &52 [*45, 5]
          - &53 [*46, 6]
          - [*47, 2]
          - *48
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583500.961536, length: 0.389559268951416}
            changes:
            - table: *14
              row: ["10", "1", "1", ORD-100010, "703bc656-b4e7-4b74-8f1a-b098c0218635", "2026-12-29 22:31:41.256954+00"]
              count: 1
            - table: *15
              row: ["110", "10", "1798583501"]
              count: 1
            - *16
            - *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *19
          - *20
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a2f32f49717b4702b7cb85901a9c2292''::uuid, ''2026-12-29 22:31:41.679502+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798583501) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *35
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583501.4294379, length: 1.7032222747802734}
            changes:
            - table: *14
              row: ["11", "1", "1", ORD-100011, a2f32f49-717b-4702-b7cb-85901a9c2292, "2026-12-29 22:31:41.679502+00"]
              count: 1
            - table: *15
              row: ["111", "11", "1798583501"]
              count: 1
            - *16
            - *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *19
          - *35
          - *20
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''157df13af06f4e4b87fb81cca6de5474''::uuid, ''2026-12-29 22:31:43.439724+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798583503) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *36
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Ended: B}]
          trace:
          - *41
          - [*49, 2]
          - *50
          - *51
          - *52
          - *53
          - [*47, 1]
          - *48
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583503.1844373, length: 0.38437867164611816}
            changes:
            - table: *14
              row: ["12", "1", "1", ORD-100012, "157df13a-f06f-4e4b-87fb-81cca6de5474", "2026-12-29 22:31:43.439724+00"]
              count: 1
            - table: *15
              row: ["112", "12", "1798583503"]
              count: 1
            - *16
            - *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''334951ed284047048344202e7560487b''::uuid, ''2026-12-29 22:31:43.847913+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798583503) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *55
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Ended: A}]
          trace:
          - *56
          - *57
          - *58
          - *59
          - [*60, 5]
          - [*61, 6]
          - [*62, 4]
          - *63
          reached: 0
          exchanges: *64
          endings: *65
          logs: {}
          state:
            clock: {start: 1798583503.6290183, length: 0.341871976852417}
            changes:
            - table: *14
              row: ["13", "1", "2", ORD-100013, "334951ed-2840-4704-8344-202e7560487b", "2026-12-29 22:31:43.847913+00"]
              count: 1
            - table: *15
              row: ["113", "13", "1798583503"]
              count: 1
            - *16
            - *17
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &66 {order: [A, B], pauses: [*22]}
            fault: null
            steps:
            - *19
            - &67 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &74 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6daf88a3afdb4adcb42c68bf13dc3692''::uuid, ''2026-12-29 22:31:40.162007+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583500) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6ed3c43a444148fcaf0e8d03eb053a99''::uuid, ''2026-12-29 22:31:40.243158+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798583500) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: &70 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &71
            - *41
            - [&78 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&79 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&80 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &72 [*26, *34]
            endings: &73 {A: *13, B: *13}
            logs: {}
            state:
              clock: {start: 1798583499.8255155, length: 0.4936635494232178}
              changes:
              - table: *14
                row: ["7", "1", "2", ORD-100007, "6daf88a3-afdb-4adc-b42c-68bf13dc3692", "2026-12-29 22:31:40.162007+00"]
                count: 1
              - table: *14
                row: ["8", "1", "1", ORD-100008, "6ed3c43a-4441-48fc-af0e-8d03eb053a99", "2026-12-29 22:31:40.243158+00"]
                count: 1
              - table: *15
                row: ["107", "7", "1798583500"]
                count: 1
              - table: *15
                row: ["108", "8", "1798583500"]
                count: 1
              - *16
              - *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *66
            fault: null
            steps:
            - *19
            - *67
            - *68
            - *69
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3e317ffb395a4ff0b3263768f18d3ef8''::uuid, ''2026-12-29 22:31:44.479293+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798583504) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''facbec54736341f58b521727674f9cc5''::uuid, ''2026-12-29 22:31:44.549289+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798583504) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: *70
            trace: *71
            reached: 1
            exchanges: *72
            endings: *73
            logs: {}
            state:
              clock: {start: 1798583504.0398083, length: 0.5879790782928467}
              changes:
              - table: *14
                row: ["14", "1", "2", ORD-100014, "3e317ffb-395a-4ff0-b326-3768f18d3ef8", "2026-12-29 22:31:44.479293+00"]
                count: 1
              - table: *14
                row: ["15", "1", "1", ORD-100015, facbec54-7363-41f5-8b52-1727674f9cc5, "2026-12-29 22:31:44.549289+00"]
                count: 1
              - table: *15
                row: ["114", "14", "1798583504"]
                count: 1
              - table: *15
                row: ["115", "15", "1798583504"]
                count: 1
              - *16
              - *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11]}
            fault: null
            steps:
            - *19
            - *20
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''526974b5a1884b88aad252ff7fc4dbf1''::uuid, ''2026-12-29 22:31:44.955055+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798583505) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - *68
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *74, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''dd96e15e24c4437d82f76a7435ee50d8''::uuid, ''2026-12-29 22:31:45.423270+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583505) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *41
            - *42
            - *75
            - *76
            - *77
            - [*78, 6]
            - [*79, 7]
            - [*80, 5]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *72
            endings: *73
            logs: {}
            state:
              clock: {start: 1798583504.6812623, length: 0.8501381874084473}
              changes:
              - table: *14
                row: ["16", "1", "1", ORD-100016, "526974b5-a188-4b88-aad2-52ff7fc4dbf1", "2026-12-29 22:31:44.955055+00"]
                count: 1
              - table: *14
                row: ["17", "1", "2", ORD-100017, dd96e15e-24c4-437d-82f7-6a7435ee50d8, "2026-12-29 22:31:45.42327+00"]
                count: 1
              - table: *15
                row: ["116", "16", "1798583505"]
                count: 1
              - table: *15
                row: ["117", "17", "1798583505"]
                count: 1
              - *16
              - *17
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
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30]}
            fault: null
            steps:
            - *27
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *74, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''cd5d52fdb7a44c2d995fe8946f503907''::uuid, ''2026-12-29 22:31:45.890453+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798583505) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''aaab3bf49cf74595ba43a19a3fb99c99''::uuid, ''2026-12-29 22:31:45.928940+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798583505) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *56
            - [&83 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&84 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&85 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &86 [*34, *26]
            endings: *73
            logs: {}
            state:
              clock: {start: 1798583505.5950408, length: 0.37703466415405273}
              changes:
              - table: *14
                row: ["18", "1", "1", ORD-100018, cd5d52fd-b7a4-4c2d-995f-e8946f503907, "2026-12-29 22:31:45.890453+00"]
                count: 1
              - table: *14
                row: ["19", "1", "2", ORD-100019, aaab3bf4-9cf7-4595-ba43-a19a3fb99c99, "2026-12-29 22:31:45.92894+00"]
                count: 1
              - table: *15
                row: ["118", "18", "1798583505"]
                count: 1
              - table: *15
                row: ["119", "19", "1798583505"]
                count: 1
              - *16
              - *17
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9]}
            fault: null
            steps:
            - *27
            - *28
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4b780f32d6144cc3aabf41e0a36001b4''::uuid, ''2026-12-29 22:31:46.167101+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798583506) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *81
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *74, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''28e97f05c5a548fd97203cd1874fe23d''::uuid, ''2026-12-29 22:31:46.438728+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798583506) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *56
            - *57
            - *58
            - *59
            - *82
            - [*83, 6]
            - [*84, 7]
            - [*85, 5]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *86
            endings: *73
            logs: {}
            state:
              clock: {start: 1798583506.0063517, length: 0.51554274559021}
              changes:
              - table: *14
                row: ["20", "1", "2", ORD-100020, "4b780f32-d614-4cc3-aabf-41e0a36001b4", "2026-12-29 22:31:46.167101+00"]
                count: 1
              - table: *14
                row: ["21", "1", "1", ORD-100021, "28e97f05-c5a5-48fd-9720-3cd1874fe23d", "2026-12-29 22:31:46.438728+00"]
                count: 1
              - table: *15
                row: ["120", "20", "1798583506"]
                count: 1
              - table: *15
                row: ["121", "21", "1798583506"]
                count: 1
              - *16
              - *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 122991467, occurrence: 0}, [&88 {file: dj.py, line: 133, function: decrement_if_in_stock, is_package: false}, {file: dj.py, line: 204, function: rowcount_ignored, is_package: false}, &87 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 3174931216, occurrence: 0}, [&89 {file: dj.py, line: 109, function: place_order, is_package: false}, &90 {file: dj.py, line: 205, function: rowcount_ignored, is_package: false}, *87]]]
          naming_table: [[122991467, *88], [3174931216, *89], [3174931216, *90]]
        fix: Untried
  unchecked: []
  aborted: null
