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
    progress: {coverage: {run: [16, 64], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &26 {slot: A, statement: &9 {Redis: {name: SET, text: SET lock 1 NX EX 30, arguments: [!bytes 'lock', [49], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:28:24.656045+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:34.550422+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''1baa0f8b2f734a12b22c45c45179c2a3''::uuid, ''2026-12-29 22:28:34.564860+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583314) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &4 {Redis: {name: PUBLISH, text: PUBLISH released 1, arguments: [!bytes 'released', [49]], keys: [[PUBLISH, !bytes 'released']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: &7 {Redis: {name: SET, text: SET lock 2 NX EX 30, arguments: [!bytes 'lock', [50], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:34.550422+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &51
        - &54 [{id: &15 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: &16 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &66 [{id: &31 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &67 [{id: &32 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &68 [{id: &33 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &69 [{id: &34 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &70 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &71 [{id: &18 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &19 {actor: A, label: 3157712468, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &10 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &11 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &13 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &14 {actor: B, label: 3157712468, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &52 [&35 {slot: A, request: 'GET /redis_pubsub?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /redis_pubsub?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &53 {A: &21 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &20 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583314.3388133, length: 0.5948197841644287}
          changes:
          - table: &22
              name: shop_order
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "1baa0f8b-2f73-4a12-b22c-45c45179c2a3", "2026-12-29 22:28:34.56486+00"]
            count: 1
          - table: &23
              name: shop_payment
              columns: [*5, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583314"]
            count: 1
          - table: &6
              name: shop_product
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:28:34.550422+00"]
            count: 1
          - &24
            table: *6
            row: ["1", "1", "0", "2026-12-29 22:28:24.656045+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [14977, 16196, 25758, 27245, 32879, 33033, 33353, 33381, 33509, 33771, 33865, 34025, 34217, 36457, 36935, 39691, 42101, 42435, 44643, 44691, 46229, 46375]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &36 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:35.188076+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''484ea2f97efb400e9338196ffd917dc4''::uuid, ''2026-12-29 22:28:35.211659+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583315) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:35.188076+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &61
        - &64 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &65 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &73 [{id: &41 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &74 [{id: &42 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &75 [{id: &43 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &76 [{id: &44 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &77 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &78 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &62 [&45 {slot: B, request: 'GET /redis_pubsub?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /redis_pubsub?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &63 {A: *20, B: *21}
        logs: {}
        state:
          clock: {start: 1798583314.9682493, length: 0.6186518669128418}
          changes:
          - table: *22
            row: ["3", "1", "2", ORD-100003, "484ea2f9-7efb-400e-9338-196ffd917dc4", "2026-12-29 22:28:35.211659+00"]
            count: 1
          - table: *23
            row: ["103", "3", "1798583315"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:35.188076+00"]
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
        - *27
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:35.810993+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4561f38f589c41fa926501849354cb86''::uuid, ''2026-12-29 22:28:35.834322+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583315) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *34, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [*35]
        endings: {A: *21}
        logs: {}
        state:
          clock: {start: 1798583315.6148958, length: 0.33109354972839355}
          changes:
          - table: *22
            row: ["4", "1", "1", ORD-100004, "4561f38f-589c-41fa-9265-01849354cb86", "2026-12-29 22:28:35.834322+00"]
            count: 1
          - table: *23
            row: ["104", "4", "1798583315"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:35.810993+00"]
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
        - *36
        - *37
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:36.162359+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a6a14ecb4e2443fb9389b7cfc495e747''::uuid, ''2026-12-29 22:28:36.181843+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583316) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - *39
        - *40
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *42, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *43, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [*45]
        endings: {B: *21}
        logs: {}
        state:
          clock: {start: 1798583315.985887, length: 0.24913382530212402}
          changes:
          - table: *22
            row: ["5", "1", "2", ORD-100005, a6a14ecb-4e24-43fb-9389-b7cfc495e747, "2026-12-29 22:28:36.181843+00"]
            count: 1
          - table: *23
            row: ["105", "5", "1798583316"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:36.162359+00"]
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
        - *27
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:36.458110+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7d8368c8cd3447a092f7649c2670e8c9''::uuid, ''2026-12-29 22:28:36.475461+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583316) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - *46
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:36.45811+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *47
        - *48
        - *49
        events: *50
        trace: *51
        reached: 0
        exchanges: *52
        endings: *53
        logs: {}
        state:
          clock: {start: 1798583316.2608254, length: 0.5265369415283203}
          changes:
          - table: *22
            row: ["6", "1", "1", ORD-100006, "7d8368c8-cd34-47a0-92f7-649c2670e8c9", "2026-12-29 22:28:36.475461+00"]
            count: 1
          - table: *23
            row: ["106", "6", "1798583316"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:36.45811+00"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*31]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:37.051055+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''30339f3966404f99a408e63546d482c4''::uuid, ''2026-12-29 22:28:38.536917+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583318) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:37.051055+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Stalled: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
            trace:
            - *54
            - *55
            - [&72 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798583316.860512, length: 1.909252643585205}
              changes:
              - table: *22
                row: ["7", "1", "1", ORD-100007, "30339f39-6640-4f99-a408-e63546d482c4", "2026-12-29 22:28:38.536917+00"]
                count: 1
              - table: *23
                row: ["107", "7", "1798583318"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:37.051055+00"]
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
          replays: []
          controls: []
          has_late_job: false
          count: 35
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *36
          - *37
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:42.763645+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0530fb96909d4ade9ebd66fefe0c8a10''::uuid, ''2026-12-29 22:28:42.772632+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583322) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          - *56
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:42.763645+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - *58
          - *59
          events: *60
          trace: *61
          reached: 0
          exchanges: *62
          endings: *63
          logs: {}
          state:
            clock: {start: 1798583322.6172535, length: 0.3759171962738037}
            changes:
            - table: *22
              row: ["10", "1", "2", ORD-100010, "0530fb96-909d-4ade-9ebd-66fefe0c8a10", "2026-12-29 22:28:42.772632+00"]
              count: 1
            - table: *23
              row: ["110", "10", "1798583322"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2026-12-29 22:28:42.763645+00"]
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
            plan: {order: [B, A], pauses: [*41]}
            fault: null
            steps:
            - *36
            - *37
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:40.943420+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7323f5a3169b4684b236e8b38ca89751''::uuid, ''2026-12-29 22:28:42.400465+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583322) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:40.94342+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *59
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Stalled: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *64
            - *65
            - [&79 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798583320.7360137, length: 1.8436064720153809}
              changes:
              - table: *22
                row: ["9", "1", "2", ORD-100009, "7323f5a3-169b-4684-b236-e8b38ca89751", "2026-12-29 22:28:42.400465+00"]
                count: 1
              - table: *23
                row: ["109", "9", "1798583322"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:40.94342+00"]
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
          count: 35
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:53.848351+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3b48895906574f66bd944140bf098633''::uuid, ''2026-12-29 22:28:53.861454+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583333) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - *46
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:53.848351+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 8}, {Ended: A}]
            trace:
            - *54
            - *55
            - *66
            - *67
            - *68
            - *69
            - *70
            - *71
            - [*72, 9]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798583333.7039835, length: 0.431530237197876}
              changes:
              - table: *22
                row: ["17", "1", "1", ORD-100017, "3b488959-0657-4f66-bd94-4140bf098633", "2026-12-29 22:28:53.861454+00"]
                count: 1
              - table: *23
                row: ["117", "17", "1798583333"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:53.848351+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14]}
            fault: null
            steps:
            - *36
            - *37
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:59.763190+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c18b155aca4343ffbde0054302efd8da''::uuid, ''2026-12-29 22:28:59.777429+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798583339) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - *56
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:59.76319+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *59
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 8}, {Ended: B}]
            trace:
            - *64
            - *65
            - *73
            - *74
            - *75
            - *76
            - *77
            - *78
            - [*79, 9]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798583339.515023, length: 0.5023176670074463}
              changes:
              - table: *22
                row: ["21", "1", "2", ORD-100021, c18b155a-ca43-43ff-bde0-054302efd8da, "2026-12-29 22:28:59.777429+00"]
                count: 1
              - table: *23
                row: ["121", "21", "1798583339"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:59.76319+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 14
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
  unchecked: []
  aborted: null
