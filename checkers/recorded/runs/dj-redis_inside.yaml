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
    progress: {coverage: {run: [14, 0], missed: [0, 0], pending: [0, 82]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 a7ad5fb4055211f2a63\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a7ad5fb4055211f2a63502fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:44:29.196204+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:44:56.151436+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f590189ce0404a388fe70cdb9416b2f1''::uuid, ''2026-12-31 19:44:56.171252+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798746296) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a7ad5fb4055211f2a63\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a7ad5fb4055211f2a63502fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 a7f44b04055211f2865\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a7f44b04055211f2865502fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:44:56.151436+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a7f44b04055211f2865\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a7f44b04055211f2865502fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &25
        - &31 [&36 {id: &10 {actor: A, label: 3527178405, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [&37 {id: &11 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [&38 {id: &28 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &72 [&39 {id: &33 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &73 [&40 {id: &34 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &74 [&41 {id: &35 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &75 [&42 {id: &12 {actor: A, label: 3497062496, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&43 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&44 {id: &6 {actor: B, label: 3527178405, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &45 [{id: &7 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &46 [{id: &8 {actor: B, label: 3497062496, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &47 [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &26 [&49 {slot: A, request: 'GET /redis_inside?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &48 {slot: B, request: 'GET /redis_inside?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798746295.765963, length: 0.8940563201904297}
          changes:
          - table: &16
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, f590189c-e040-4a38-8fe7-0cdb9416b2f1, "2026-12-31 19:44:56.171252+00"]
            count: 1
          - table: &17
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798746296"]
            count: 1
          - table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:44:56.151436+00"]
            count: 1
          - &18
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:44:29.196204+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [14527, 15652, 24441, 29707, 33361, 34201, 34277, 34485, 36025, 36867, 38797, 39783, 40959, 41117, 42273, 42729, 42883, 43065, 44473, 45015, 46021, 46435]
          delay_queues: []
          has_unread_keys: false
      - plan: &56 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 a836f828055211f2880\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a836f828055211f2880c02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &89 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:44:57.042974+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''fd158957048e4d40816004406423c323''::uuid, ''2026-12-31 19:44:57.072006+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798746297) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a836f828055211f2880\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a836f828055211f2880c02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &92 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 a8793ad0055211f2850\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a8793ad0055211f2850702fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:44:57.042974+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a8793ad0055211f2850\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a8793ad0055211f2850702fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &93 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - &94 [&57 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &95 [&58 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &97 [&59 {id: &77 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &98 [&60 {id: &78 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &99 [&61 {id: &79 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &100 [&62 {id: &80 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &101 [&63 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&64 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&65 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &66 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &67 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &68 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &96 [&70 {slot: B, request: 'GET /redis_inside?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &69 {slot: A, request: 'GET /redis_inside?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &71 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798746296.7790089, length: 0.7748725414276123}
          changes:
          - table: *16
            row: ["3", "1", "2", ORD-100003, fd158957-048e-4d40-8160-04406423c323, "2026-12-31 19:44:57.072006+00"]
            count: 1
          - table: *17
            row: ["103", "3", "1798746297"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:44:57.042974+00"]
            count: 1
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 a8ca85f2055211f2919\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a8ca85f2055211f2919f02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:44:57.996720+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f7b8bbcaccb747c2ad37fa72430dc7f6''::uuid, ''2026-12-31 19:44:58.014630+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798746298) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a8ca85f2055211f2919\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a8ca85f2055211f2919f02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 a90b0564055211f2a10\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a90b0564055211f2a10902fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:44:57.99672+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a90b0564055211f2a10\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a90b0564055211f2a10902fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *27
        logs: {}
        state:
          clock: {start: 1798746297.6662383, length: 0.9133710861206055}
          changes:
          - table: *16
            row: ["4", "1", "1", ORD-100004, f7b8bbca-ccb7-47c2-ad37-fa72430dc7f6, "2026-12-31 19:44:58.01463+00"]
            count: 1
          - table: *17
            row: ["104", "4", "1798746298"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:44:57.99672+00"]
            count: 1
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 a95cc070055211f28be\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a95cc070055211f28bec02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:44:58.949592+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &29 {slot: B, statement: &30 {Redis: {name: SET, text: "SET product:1 a9852678055211f2844\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'a9852678055211f2844002fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *29
            - *29
            - *29
            - {slot: B, statement: *30, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6c91c43c8b004a74b056891931b5a26e''::uuid, ''2026-12-31 19:44:59.514486+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798746299) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a95cc070055211f28be\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a95cc070055211f28bec02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:44:58.949592+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 a9852678055211f2844\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'a9852678055211f2844002fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *31
            - *32
            - [&76 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: B, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: B, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: B, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: {actor: B, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &81 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &82 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *26
            endings: *27
            logs: {}
            state:
              clock: {start: 1798746298.7056487, length: 1.1102144718170166}
              changes:
              - table: *16
                row: ["5", "1", "1", ORD-100005, "6c91c43c-8b00-4a74-b056-891931b5a26e", "2026-12-31 19:44:59.514486+00"]
                count: 1
              - table: *17
                row: ["105", "5", "1798746299"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:44:58.949592+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 ab06067a055211f2933\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ab06067a055211f2933402fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:01.677278+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''641beab5b60941a0a84891b6ccc99950''::uuid, ''2026-12-31 19:45:01.688090+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798746301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ab06067a055211f2933\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ab06067a055211f2933402fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 ab20ec60055211f28e1\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ab20ec60055211f28e1d02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:01.677278+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ab20ec60055211f28e1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ab20ec60055211f28e1d02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798746301.5195136, length: 0.42832255363464355}
            changes:
            - table: *16
              row: ["8", "1", "1", ORD-100008, "641beab5-b609-41a0-a848-91b6ccc99950", "2026-12-31 19:45:01.68809+00"]
              count: 1
            - table: *17
              row: ["108", "8", "1798746301"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:45:01.677278+00"]
              count: 1
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 ab5d35da055211f2a21\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ab5d35da055211f2a21502fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 ab693934055211f2a04\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ab693934055211f2a04902fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:02.373330+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''5803090a20b24514b99357d35ea1d8c6''::uuid, ''2026-12-31 19:45:02.403428+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798746302) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ab693934055211f2a04\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ab693934055211f2a04902fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:02.37333+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ab5d35da055211f2a21\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ab5d35da055211f2a21502fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*36, 1]
          - [*37, 2]
          - [*38, 3]
          - &51 [*39, 4]
          - &52 [*40, 5]
          - &53 [*41, 6]
          - &54 [*42, 7]
          - &55 [*43, 8]
          - [*44, 0]
          - *45
          - *46
          - *47
          reached: 0
          exchanges: [*48, *49]
          endings: *27
          logs: {}
          state:
            clock: {start: 1798746302.0477724, length: 0.6862931251525879}
            changes:
            - table: *16
              row: ["9", "1", "1", ORD-100009, "5803090a-20b2-4514-b993-57d35ea1d8c6", "2026-12-31 19:45:02.403428+00"]
              count: 1
            - table: *17
              row: ["109", "9", "1798746302"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:45:02.37333+00"]
              count: 1
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 abe0f7ee055211f2a0a\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'abe0f7ee055211f2a0ab02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:03.176511+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c3ebf11734a245e1b2f3d7975c29c1a9''::uuid, ''2026-12-31 19:45:03.205055+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798746303) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 abe0f7ee055211f2a0a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'abe0f7ee055211f2a0ab02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 acb85c66055211f28d8\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'acb85c66055211f28d8b02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:03.176511+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 acb85c66055211f28d8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'acb85c66055211f28d8b02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798746302.8467453, length: 1.783928394317627}
            changes:
            - table: *16
              row: ["10", "1", "1", ORD-100010, c3ebf117-34a2-45e1-b2f3-d7975c29c1a9, "2026-12-31 19:45:03.205055+00"]
              count: 1
            - table: *17
              row: ["110", "10", "1798746303"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:45:03.176511+00"]
              count: 1
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 ad081990055211f2a82\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ad081990055211f2a82602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:05.132697+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 ad103de6055211f29a6\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ad103de6055211f29a6502fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0ba53748d1964811bba6d4f4d6eea97e''::uuid, ''2026-12-31 19:45:05.155214+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798746305) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ad081990055211f2a82\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ad081990055211f2a82602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:05.132697+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ad103de6055211f29a6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ad103de6055211f29a6502fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *31
          - *32
          - *50
          - *51
          - *52
          - *53
          - *54
          - *55
          - [*44, 3]
          - *45
          - *46
          - *47
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798746304.7383976, length: 0.6345114707946777}
            changes:
            - table: *16
              row: ["11", "1", "1", ORD-100011, "0ba53748-d196-4811-bba6-d4f4d6eea97e", "2026-12-31 19:45:05.155214+00"]
              count: 1
            - table: *17
              row: ["111", "11", "1798746305"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:45:05.132697+00"]
              count: 1
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *56
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 ad6ee094055211f28ec\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ad6ee094055211f28ec702fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 ad7945ac055211f28d3\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ad7945ac055211f28d3802fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:05.808212+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cc1752adb4164c24bba4c213fca750e0''::uuid, ''2026-12-31 19:45:05.821606+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798746305) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ad7945ac055211f28d3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ad7945ac055211f28d3802fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:05.808212+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ad6ee094055211f28ec\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ad6ee094055211f28ec702fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - [*57, 1]
          - [*58, 2]
          - [*59, 3]
          - [*60, 4]
          - [*61, 5]
          - [*62, 6]
          - [*63, 7]
          - [*64, 8]
          - [*65, 0]
          - *66
          - *67
          - *68
          reached: 0
          exchanges: [*69, *70]
          endings: *71
          logs: {}
          state:
            clock: {start: 1798746305.4973094, length: 0.5127806663513184}
            changes:
            - table: *16
              row: ["12", "1", "2", ORD-100012, cc1752ad-b416-4c24-bba4-c213fca750e0, "2026-12-31 19:45:05.821606+00"]
              count: 1
            - table: *17
              row: ["112", "12", "1798746305"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:45:05.808212+00"]
              count: 1
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &83 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 aa3477ea055211f2b27\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'aa3477ea055211f2b27c02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:00.381207+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0ed6bb79399d4b90a3d048749ddc611b''::uuid, ''2026-12-31 19:45:00.421131+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798746300) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 aa3477ea055211f2b27\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'aa3477ea055211f2b27c02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 aa8a363a055211f297f\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'aa8a363a055211f297f902fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:00.999260+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d672323961dd441184afc0321514e558''::uuid, ''2026-12-31 19:45:01.118797+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798746301) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 aa8a363a055211f297f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'aa8a363a055211f297f902fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 7}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace: &86
            - *31
            - *32
            - *50
            - *72
            - *73
            - *74
            - *75
            - [*76, 8]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *78, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *79, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *80, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - *81
            - *82
            reached: 1
            exchanges: &87 [*49, *70]
            endings: &88 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798746299.9334912, length: 1.3637800216674805}
              changes:
              - table: *16
                row: ["6", "1", "1", ORD-100006, "0ed6bb79-399d-4b90-a3d0-48749ddc611b", "2026-12-31 19:45:00.421131+00"]
                count: 1
              - table: *16
                row: ["7", "1", "2", ORD-100007, d6723239-61dd-4411-84af-c0321514e558, "2026-12-31 19:45:01.118797+00"]
                count: 1
              - table: *17
                row: ["106", "6", "1798746300"]
                count: 1
              - table: *17
                row: ["107", "7", "1798746301"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:45:00.99926+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *83
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 adcc9da6055211f2ac3\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'adcc9da6055211f2ac3202fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:06.463428+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b8e71ea3907e42d6947456e9ac4c0d7c''::uuid, ''2026-12-31 19:45:06.502392+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798746306) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 adcc9da6055211f2ac3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'adcc9da6055211f2ac3202fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 ae1c617e055211f2b80\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ae1c617e055211f2b80302fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *84
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:06.967052+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ac9901890aa3490490da83aa2ec59ae0''::uuid, ''2026-12-31 19:45:07.009084+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798746307) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ae1c617e055211f2b80\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ae1c617e055211f2b80302fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            events: *85
            trace: *86
            reached: 1
            exchanges: *87
            endings: *88
            logs: {}
            state:
              clock: {start: 1798746306.1295269, length: 0.9813358783721924}
              changes:
              - table: *16
                row: ["13", "1", "1", ORD-100013, b8e71ea3-907e-42d6-9474-56e9ac4c0d7c, "2026-12-31 19:45:06.502392+00"]
                count: 1
              - table: *16
                row: ["14", "1", "2", ORD-100014, ac990189-0aa3-4904-90da-83aa2ec59ae0, "2026-12-31 19:45:07.009084+00"]
                count: 1
              - table: *17
                row: ["113", "13", "1798746306"]
                count: 1
              - table: *17
                row: ["114", "14", "1798746307"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:45:06.967052+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*77], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 b424ad4c055211f2ba5\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'b424ad4c055211f2ba5c02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *89
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:17.027517+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &90 {slot: A, statement: &91 {Redis: {name: SET, text: "SET product:1 b44b7954055211f2965\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'b44b7954055211f2965602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *90
            - *90
            - *90
            - {slot: A, statement: *91, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7737d0f7ba92478293c0f2437bed9ef1''::uuid, ''2026-12-31 19:45:17.717741+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798746317) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 b424ad4c055211f2ba5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'b424ad4c055211f2ba5c02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *92
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:45:17.027517+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 b44b7954055211f2965\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'b44b7954055211f2965602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *93
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *94
            - *95
            - [&102 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *77, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *78, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *79, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *80, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: {actor: A, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &103 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &104 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *96
            endings: *71
            logs: {}
            state:
              clock: {start: 1798746316.722609, length: 1.2318878173828125}
              changes:
              - table: *16
                row: ["23", "1", "2", ORD-100023, "7737d0f7-ba92-4782-93c0-f2437bed9ef1", "2026-12-31 19:45:17.717741+00"]
                count: 1
              - table: *17
                row: ["123", "23", "1798746317"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:45:17.027517+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 b4e39180055211f292d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'b4e39180055211f292dc02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *89
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:18.332566+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''5b4841bdbf5242f28a40495c609057b3''::uuid, ''2026-12-31 19:45:18.370844+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798746318) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 b4e39180055211f292d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'b4e39180055211f292dc02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *92
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 b5238e66055211f28cb\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'b5238e66055211f28cbe02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:45:18.731579+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ffcaf834709245eea6b53cb24071d18f''::uuid, ''2026-12-31 19:45:18.833593+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798746318) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 b5238e66055211f28cb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'b5238e66055211f28cbe02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *93
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 7}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *94
            - *95
            - *97
            - *98
            - *99
            - *100
            - *101
            - [*102, 8]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *34, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - *103
            - *104
            reached: 1
            exchanges: [*70, *49]
            endings: *88
            logs: {}
            state:
              clock: {start: 1798746318.0741637, length: 0.8639581203460693}
              changes:
              - table: *16
                row: ["24", "1", "2", ORD-100024, "5b4841bd-bf52-42f2-8a40-495c609057b3", "2026-12-31 19:45:18.370844+00"]
                count: 1
              - table: *16
                row: ["25", "1", "1", ORD-100025, ffcaf834-7092-45ee-a6b5-3cb24071d18f, "2026-12-31 19:45:18.833593+00"]
                count: 1
              - table: *17
                row: ["124", "24", "1798746318"]
                count: 1
              - table: *17
                row: ["125", "25", "1798746318"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:45:18.731579+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 2
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*28, [&106 {file: dj.py, line: 120, function: sell, is_package: false}, &107 {file: dj.py, line: 312, function: redis_inside, is_package: false}, &105 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*12, [{file: dj.py, line: 311, function: redis_inside, is_package: false}, *105]]]
          naming_table: [[4162202473, *106], [4162202473, *107]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
