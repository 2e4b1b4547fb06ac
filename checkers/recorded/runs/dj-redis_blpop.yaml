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
    progress: {coverage: {run: [16, 22], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &26 {slot: A, statement: &9 {Redis: {name: SET, text: SET lock 1 NX EX 30, arguments: [!bytes 'lock', [49], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:28:37.198156+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:47.088962+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c58709e960d144a790380ce40329e4ac''::uuid, ''2026-12-29 22:28:47.100723+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583327) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &4 {Redis: {name: LPUSH, text: LPUSH signal 1, arguments: [!bytes 'signal', [49]], keys: [[LPUSH, !bytes 'signal']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: &7 {Redis: {name: SET, text: SET lock 2 NX EX 30, arguments: [!bytes 'lock', [50], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:47.088962+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &51
        - &54 [{id: &15 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: &16 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &31 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &32 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &70 [{id: &33 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &71 [{id: &34 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &72 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &73 [{id: &18 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &19 {actor: A, label: 2017961798, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &10 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &11 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &13 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &14 {actor: B, label: 2017961798, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &52 [&35 {slot: A, request: 'GET /redis_blpop?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /redis_blpop?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &53 {A: &21 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &20 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583326.9313872, length: 0.3352062702178955}
          changes:
          - table: &22
              name: shop_order
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, c58709e9-60d1-44a7-9038-0ce40329e4ac, "2026-12-29 22:28:47.100723+00"]
            count: 1
          - table: &23
              name: shop_payment
              columns: [*5, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583327"]
            count: 1
          - table: &6
              name: shop_product
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:28:47.088962+00"]
            count: 1
          - &24
            table: *6
            row: ["1", "1", "0", "2026-12-29 22:28:37.198156+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [12921, 15914, 17336, 27476, 32843, 33229, 33513, 35229, 35839, 36253, 36495, 38255, 39983, 41291, 41299, 42247, 43205, 44201, 44883, 45037, 46033, 46121]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &36 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:47.440271+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6134118f1ea843298e4a8709214c02f1''::uuid, ''2026-12-29 22:28:47.452709+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583327) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:47.440271+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &61
        - &65 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &66 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &77 [{id: &41 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &78 [{id: &42 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &79 [{id: &43 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &80 [{id: &44 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &81 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &82 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &62 [&45 {slot: B, request: 'GET /redis_blpop?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /redis_blpop?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &63 {A: *20, B: *21}
        logs: {}
        state:
          clock: {start: 1798583327.297376, length: 0.34485745429992676}
          changes:
          - table: *22
            row: ["3", "1", "2", ORD-100003, "6134118f-1ea8-4329-8e4a-8709214c02f1", "2026-12-29 22:28:47.452709+00"]
            count: 1
          - table: *23
            row: ["103", "3", "1798583327"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:47.440271+00"]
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
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:47.819360+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''26a1fcd38c2b46edaa2ffd81038d002b''::uuid, ''2026-12-29 22:28:47.832339+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583327) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798583327.6840384, length: 0.20482420921325684}
          changes:
          - table: *22
            row: ["4", "1", "1", ORD-100004, "26a1fcd3-8c2b-46ed-aa2f-fd81038d002b", "2026-12-29 22:28:47.832339+00"]
            count: 1
          - table: *23
            row: ["104", "4", "1798583327"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:47.81936+00"]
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
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:48.135147+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d21856976ed544e291d2e8d4fe9d1b43''::uuid, ''2026-12-29 22:28:48.147762+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583328) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798583327.923282, length: 0.2969808578491211}
          changes:
          - table: *22
            row: ["5", "1", "2", ORD-100005, d2185697-6ed5-44e2-91d2-e8d4fe9d1b43, "2026-12-29 22:28:48.147762+00"]
            count: 1
          - table: *23
            row: ["105", "5", "1798583328"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:48.135147+00"]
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
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:48.478723+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''773451bd3e084cc1a32389d7e997759f''::uuid, ''2026-12-29 22:28:48.487988+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583328) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - *46
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:48.478723+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798583328.2488847, length: 0.47771334648132324}
          changes:
          - table: *22
            row: ["6", "1", "1", ORD-100006, "773451bd-3e08-4cc1-a323-89d7e997759f", "2026-12-29 22:28:48.487988+00"]
            count: 1
          - table: *23
            row: ["106", "6", "1798583328"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2026-12-29 22:28:48.478723+00"]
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
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:48.942761+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: B, statement: &64 {Redis: {name: BLPOP, text: BLPOP signal 3, arguments: [!bytes 'signal', [51]], keys: [[BLPOP, !bytes 'signal']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: signal 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''625c45996c244a02b9cef6f6ee12a205''::uuid, ''2026-12-29 22:28:49.040358+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583329) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - *46
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:48.942761+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - &67 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *54
            - *55
            - &88 [&74 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: &85 {actor: B, label: 1045824581, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&75 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: &89 {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798583328.780835, length: 0.4297139644622803}
              changes:
              - table: *22
                row: ["7", "1", "1", ORD-100007, "625c4599-6c24-4a02-b9ce-f6f6ee12a205", "2026-12-29 22:28:49.040358+00"]
                count: 1
              - table: *23
                row: ["107", "7", "1798583329"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:48.942761+00"]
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
          count: 7
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *36
          - *37
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:49.897958+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''462963ac9bb440c38bd31c6a0987af0f''::uuid, ''2026-12-29 22:28:49.906168+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583329) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          - *56
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:49.897958+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798583329.8407829, length: 0.1798245906829834}
            changes:
            - table: *22
              row: ["10", "1", "2", ORD-100010, "462963ac-9bb4-40c3-8bd3-1c6a0987af0f", "2026-12-29 22:28:49.906168+00"]
              count: 1
            - table: *23
              row: ["110", "10", "1798583329"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2026-12-29 22:28:49.897958+00"]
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
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:49.641546+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &91 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &92 {slot: A, statement: *64, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: signal 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''2407b4c7730742049b192d8b5b76b0bc''::uuid, ''2026-12-29 22:28:49.701086+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583329) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - *56
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:49.641546+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - &76 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *65
            - *66
            - &93 [&83 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: &90 {actor: A, label: 1045824581, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&84 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: &94 {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798583329.5653217, length: 0.2632429599761963}
              changes:
              - table: *22
                row: ["9", "1", "2", ORD-100009, "2407b4c7-7307-4204-9b19-2d8b5b76b0bc", "2026-12-29 22:28:49.701086+00"]
                count: 1
              - table: *23
                row: ["109", "9", "1798583329"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:49.641546+00"]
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
          count: 7
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:52.136585+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''122772228a5d4b05ba0c1f56146b5da4''::uuid, ''2026-12-29 22:28:52.149515+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583332) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:52.136585+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 8}, {Ended: A}]
            trace:
            - *54
            - *55
            - *68
            - *69
            - *70
            - *71
            - *72
            - *73
            - [*74, 9]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [*75, 8]
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798583331.9923832, length: 0.318967342376709}
              changes:
              - table: *22
                row: ["17", "1", "1", ORD-100017, "12277222-8a5d-4b05-ba0c-1f56146b5da4", "2026-12-29 22:28:52.149515+00"]
                count: 1
              - table: *23
                row: ["117", "17", "1798583332"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:52.136585+00"]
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
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:53.669879+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cd73e416a9a94452b7ddb925b6a8931a''::uuid, ''2026-12-29 22:28:53.686944+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100021' WHERE "shop_order"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (21, 1798583333) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:53.669879+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *76
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 8}, {Ended: B}]
            trace:
            - *65
            - *66
            - *77
            - *78
            - *79
            - *80
            - *81
            - *82
            - [*83, 9]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [*84, 8]
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798583333.451836, length: 0.496854305267334}
              changes:
              - table: *22
                row: ["21", "1", "2", ORD-100021, cd73e416-a9a9-4452-b7dd-b925b6a8931a, "2026-12-29 22:28:53.686944+00"]
                count: 1
              - table: *23
                row: ["121", "21", "1798583333"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:53.669879+00"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*31, *85]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:55.122170+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            - *87
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0e8be498583845df98c24b101c2e17bd''::uuid, ''2026-12-29 22:28:55.204078+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798583335) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - *46
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:55.12217+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 4}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *54
            - *55
            - *88
            - [{id: *31, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *32, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *33, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *85, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *89, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 14]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            reached: 2
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798583335.0152185, length: 0.3146555423736572}
              changes:
              - table: *22
                row: ["24", "1", "1", ORD-100024, "0e8be498-5838-45df-98c2-4b101c2e17bd", "2026-12-29 22:28:55.204078+00"]
                count: 1
              - table: *23
                row: ["124", "24", "1798583335"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:55.12217+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 17
          replays: []
          controls: []
          has_late_job: false
          count: 7
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*41, *90]}
            fault: null
            steps:
            - *36
            - *37
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:28:55.580482+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *91
            - *92
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''91b81310b1844213886abf698b6fb270''::uuid, ''2026-12-29 22:28:55.611424+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798583335) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - *56
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:28:55.580482+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *76
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *65
            - *66
            - *93
            - [{id: *41, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *42, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *43, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *44, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *90, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *94, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 14]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            reached: 2
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798583335.5232372, length: 0.13966965675354004}
              changes:
              - table: *22
                row: ["26", "1", "2", ORD-100026, "91b81310-b184-4213-886a-bf698b6fb270", "2026-12-29 22:28:55.611424+00"]
                count: 1
              - table: *23
                row: ["126", "26", "1798583335"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2026-12-29 22:28:55.580482+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 19
          replays: []
          controls: []
          has_late_job: false
          count: 7
    follow_ups: []
  unchecked: []
  aborted: null
