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
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [2, 64]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 704d54d803d711f2b00\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "704d54d803d711f2b00902fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:30:09.33896+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:23.943012+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''bd98938e1ae140469bb88ef5dda97309''::uuid, ''2026-12-29 22:30:23.961570+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583423) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 704d54d803d711f2b00\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "704d54d803d711f2b00902fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 707a41b403d711f2aa3\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "707a41b403d711f2aa3e02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:23.943012+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 707a41b403d711f2aa3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "707a41b403d711f2aa3e02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &36
        - &41 [&43 {id: &10 {actor: A, label: 3527178405, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&44 {id: &11 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [&45 {id: &22 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &57 [&46 {id: &23 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &58 [&47 {id: &24 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &59 [&48 {id: &25 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &77 [&49 {id: &12 {actor: A, label: 3497062496, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&50 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&51 {id: &6 {actor: B, label: 3527178405, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &52 [{id: &7 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &53 [{id: &8 {actor: B, label: 3497062496, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &54 [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &37 [&26 {slot: A, request: 'GET /redis_inside?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &55 {slot: B, request: 'GET /redis_inside?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &38 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583423.6514018, length: 0.619499921798706}
          changes:
          - table: &16
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, bd98938e-1ae1-4046-9bb8-8ef5dda97309, "2026-12-29 22:30:23.96157+00"]
            count: 1
          - table: &17
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583423"]
            count: 1
          - table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:30:23.943012+00"]
            count: 1
          - &18
            table: *4
            row: ["1", "1", "0", "2026-12-29 22:30:09.33896+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [16795, 20291, 20922, 21050, 33443, 33637, 34199, 36271, 37629, 39411, 39459, 39499, 39653, 40271, 41157, 42501, 42603, 43767, 44519, 44591, 45021, 45847]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 70a2cd5a03d711f2b55\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "70a2cd5a03d711f2b55c02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:24.542933+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7a639b46b3a64317af8ad74bea86e60d''::uuid, ''2026-12-29 22:30:24.566546+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583424) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 70a2cd5a03d711f2b55\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "70a2cd5a03d711f2b55c02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 70df8c0403d711f2ba9\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "70df8c0403d711f2ba9c02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:24.542933+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 70df8c0403d711f2ba9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "70df8c0403d711f2ba9c02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - &89 [&63 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &90 [&64 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &91 [&65 {id: &29 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &92 [&66 {id: &30 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &93 [&67 {id: &31 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &94 [&68 {id: &32 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &95 [&69 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&70 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&71 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &72 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &73 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &74 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &75 [&33 {slot: B, request: 'GET /redis_inside?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /redis_inside?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &76 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798583424.3027105, length: 0.6823556423187256}
          changes:
          - table: *16
            row: ["3", "1", "2", ORD-100003, "7a639b46-b3a6-4317-af8a-d74bea86e60d", "2026-12-29 22:30:24.566546+00"]
            count: 1
          - table: *17
            row: ["103", "3", "1798583424"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:30:24.542933+00"]
            count: 1
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 71189c0603d711f29dd\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "71189c0603d711f29dde02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:25.364621+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''decef9b3273f4048a895e4de0fc4b561''::uuid, ''2026-12-29 22:30:25.389715+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583425) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 71189c0603d711f29dd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "71189c0603d711f29dde02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*26]
        endings: {A: *15}
        logs: {}
        state:
          clock: {start: 1798583425.0164351, length: 0.44852733612060547}
          changes:
          - table: *16
            row: ["4", "1", "1", ORD-100004, decef9b3-273f-4048-a895-e4de0fc4b561, "2026-12-29 22:30:25.389715+00"]
            count: 1
          - table: *17
            row: ["104", "4", "1798583425"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:30:25.364621+00"]
            count: 1
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 715b0ee203d711f29c1\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "715b0ee203d711f29c1702fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *27
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:25.703146+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6a024cafa4c94e77b25096dc578add13''::uuid, ''2026-12-29 22:30:25.716890+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583425) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 715b0ee203d711f29c1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "715b0ee203d711f29c1702fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*33]
        endings: {B: *15}
        logs: {}
        state:
          clock: {start: 1798583425.516472, length: 0.2813608646392822}
          changes:
          - table: *16
            row: ["5", "1", "2", ORD-100005, "6a024caf-a4c9-4e77-b250-96dc578add13", "2026-12-29 22:30:25.71689+00"]
            count: 1
          - table: *17
            row: ["105", "5", "1798583425"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:30:25.703146+00"]
            count: 1
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 718e42a803d711f29fa\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "718e42a803d711f29fa002fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:26.092189+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''824ad58043b149a0a128fb9e8c55f1a2''::uuid, ''2026-12-29 22:30:26.126252+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583426) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 718e42a803d711f29fa\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "718e42a803d711f29fa002fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 71c33fc603d711f2a30\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "71c33fc603d711f2a30702fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:26.092189+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 71c33fc603d711f2a30\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "71c33fc603d711f2a30702fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *38
        logs: {}
        state:
          clock: {start: 1798583425.8403103, length: 0.5546774864196777}
          changes:
          - table: *16
            row: ["6", "1", "1", ORD-100006, "824ad580-43b1-49a0-a128-fb9e8c55f1a2", "2026-12-29 22:30:26.126252+00"]
            count: 1
          - table: *17
            row: ["106", "6", "1798583426"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:30:26.092189+00"]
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
            plan: {order: [A, B], pauses: [*22]}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 71f6e7cc03d711f2880\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "71f6e7cc03d711f2880402fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:26.731062+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: &40 {Redis: {name: SET, text: "SET product:1 720f293603d711f2a4b\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "720f293603d711f2a4bb02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *39
            - *39
            - {slot: B, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2aaea732d5bc4e57a70e80e4846a48f9''::uuid, ''2026-12-29 22:30:27.086636+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583427) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 71f6e7cc03d711f2880\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "71f6e7cc03d711f2880402fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:26.731062+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 720f293603d711f2a4b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "720f293603d711f2a4bb02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *41
            - *42
            - [&78 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: B, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: B, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: B, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: {actor: B, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &79 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &80 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798583426.4789448, length: 0.7503087520599365}
              changes:
              - table: *16
                row: ["7", "1", "1", ORD-100007, "2aaea732-d5bc-4e57-a70e-80e4846a48f9", "2026-12-29 22:30:27.086636+00"]
                count: 1
              - table: *17
                row: ["107", "7", "1798583427"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:30:26.731062+00"]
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
          count: 5
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 7313424003d711f2bfb\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7313424003d711f2bfb102fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:28.599504+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6040b30e6ce24fdeb0e4e6d8708410bf''::uuid, ''2026-12-29 22:30:28.617345+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583428) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7313424003d711f2bfb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7313424003d711f2bfb102fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 7346da8803d711f2aaf\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7346da8803d711f2aafc02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:28.599504+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7346da8803d711f2aaf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7346da8803d711f2aafc02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583428.3207123, length: 0.6923456192016602}
            changes:
            - table: *16
              row: ["10", "1", "1", ORD-100010, "6040b30e-6ce2-4fde-b0e4-e6d8708410bf", "2026-12-29 22:30:28.617345+00"]
              count: 1
            - table: *17
              row: ["110", "10", "1798583428"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:30:28.599504+00"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 7375fb4c03d711f2b41\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7375fb4c03d711f2b41202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 7381438a03d711f2b25\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7381438a03d711f2b25602fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:29.310841+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''58242e019ce04d38af030a2a1b1545a1''::uuid, ''2026-12-29 22:30:29.332670+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798583429) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7381438a03d711f2b25\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7381438a03d711f2b25602fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:29.310841+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7375fb4c03d711f2b41\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7375fb4c03d711f2b41202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*43, 1]
          - [*44, 2]
          - [*45, 3]
          - [*46, 4]
          - [*47, 5]
          - [*48, 6]
          - &60 [*49, 7]
          - &61 [*50, 8]
          - [*51, 0]
          - *52
          - *53
          - *54
          reached: 0
          exchanges: [*55, *26]
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583429.0607414, length: 0.41118884086608887}
            changes:
            - table: *16
              row: ["11", "1", "1", ORD-100011, "58242e01-9ce0-4d38-af03-0a2a1b1545a1", "2026-12-29 22:30:29.33267+00"]
              count: 1
            - table: *17
              row: ["111", "11", "1798583429"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:30:29.310841+00"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 73cd20ac03d711f29b8\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "73cd20ac03d711f29b8a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:29.808979+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''25ff5bfbfec3475fba901d984c4a0b6a''::uuid, ''2026-12-29 22:30:29.823515+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798583429) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 73cd20ac03d711f29b8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "73cd20ac03d711f29b8a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 74aae12603d711f2ba2\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "74aae12603d711f2ba2e02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:29.808979+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 74aae12603d711f2ba2\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "74aae12603d711f2ba2e02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583429.5367548, length: 1.8490657806396484}
            changes:
            - table: *16
              row: ["12", "1", "1", ORD-100012, "25ff5bfb-fec3-475f-ba90-1d984c4a0b6a", "2026-12-29 22:30:29.823515+00"]
              count: 1
            - table: *17
              row: ["112", "12", "1798583429"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:30:29.808979+00"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 74e6a0bc03d711f2b45\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "74e6a0bc03d711f2b45802fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:31.662010+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a542864099e74466ba89c0310bfa8d3b''::uuid, ''2026-12-29 22:30:31.681228+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798583431) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 74f2c41403d711f2b0e\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "74f2c41403d711f2b0e502fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 74e6a0bc03d711f2b45\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "74e6a0bc03d711f2b45802fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:31.66201+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 74f2c41403d711f2b0e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "74f2c41403d711f2b0e502fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *41
          - *42
          - *56
          - *57
          - *58
          - *59
          - *60
          - *61
          - [*51, 6]
          - *52
          - *53
          - *54
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583431.4532485, length: 0.35370612144470215}
            changes:
            - table: *16
              row: ["13", "1", "1", ORD-100013, a5428640-99e7-4466-ba89-c0310bfa8d3b, "2026-12-29 22:30:31.681228+00"]
              count: 1
            - table: *17
              row: ["113", "13", "1798583431"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:30:31.66201+00"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 752753dc03d711f2abd\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "752753dc03d711f2abd902fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 7523f91203d711f2bf7\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7523f91203d711f2bf7502fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:32.094723+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''60f53ba2d0e44a85994ca5e952e0d0a5''::uuid, ''2026-12-29 22:30:32.120197+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798583432) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7523f91203d711f2bf7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7523f91203d711f2bf7502fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:32.094723+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 752753dc03d711f2abd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "752753dc03d711f2abd902fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 0}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - [*63, 1]
          - [*64, 2]
          - [*65, 3]
          - [*66, 4]
          - [*67, 5]
          - [*68, 6]
          - [*69, 7]
          - [*70, 8]
          - [*71, 0]
          - *72
          - *73
          - *74
          reached: 0
          exchanges: *75
          endings: *76
          logs: {}
          state:
            clock: {start: 1798583431.8530118, length: 0.47004175186157227}
            changes:
            - table: *16
              row: ["14", "1", "2", ORD-100014, "60f53ba2-d0e4-4a85-994c-a5e952e0d0a5", "2026-12-29 22:30:32.120197+00"]
              count: 1
            - table: *17
              row: ["114", "14", "1798583432"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:30:32.094723+00"]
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
            plan: &81 {order: [A, B], pauses: [*13]}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 7281257203d711f2bf9\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7281257203d711f2bf9602fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:27.655033+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0da69754ecd749ce9919d05e02c531c6''::uuid, ''2026-12-29 22:30:27.662093+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798583427) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7281257203d711f2bf9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7281257203d711f2bf9602fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 72b00e4603d711f2b3f\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "72b00e4603d711f2b3fb02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:27.958841+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''2aff644507544b3288543f06d0ef2625''::uuid, ''2026-12-29 22:30:28.129590+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583428) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 72b00e4603d711f2b3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "72b00e4603d711f2b3fb02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 7}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace: &84
            - *41
            - *42
            - *56
            - *57
            - *58
            - *59
            - *77
            - [*78, 8]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - *79
            - *80
            reached: 1
            exchanges: &85 [*26, *33]
            endings: &86 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798583427.35875, length: 0.91683030128479}
              changes:
              - table: *16
                row: ["8", "1", "1", ORD-100008, "0da69754-ecd7-49ce-9919-d05e02c531c6", "2026-12-29 22:30:27.662093+00"]
                count: 1
              - table: *16
                row: ["9", "1", "2", ORD-100009, "2aff6445-0754-4b32-8854-3f06d0ef2625", "2026-12-29 22:30:28.12959+00"]
                count: 1
              - table: *17
                row: ["108", "8", "1798583427"]
                count: 1
              - table: *17
                row: ["109", "9", "1798583428"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:30:27.958841+00"]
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
          - plan: *81
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 758b4e3203d711f2b89\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "758b4e3203d711f2b89702fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:32.778028+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a175a4df460c46a894e439fe5cd2b6b7''::uuid, ''2026-12-29 22:30:32.799116+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798583432) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 758b4e3203d711f2b89\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "758b4e3203d711f2b89702fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 75c092d603d711f28df\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "75c092d603d711f28df002fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *82
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:33.086334+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''8e047743e41c4b958ffd3577bc4be21f''::uuid, ''2026-12-29 22:30:33.133165+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798583433) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 75c092d603d711f28df\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "75c092d603d711f28df002fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: *83
            trace: *84
            reached: 1
            exchanges: *85
            endings: *86
            logs: {}
            state:
              clock: {start: 1798583432.384558, length: 0.8259837627410889}
              changes:
              - table: *16
                row: ["15", "1", "1", ORD-100015, a175a4df-460c-46a8-94e4-39fe5cd2b6b7, "2026-12-29 22:30:32.799116+00"]
                count: 1
              - table: *16
                row: ["16", "1", "2", ORD-100016, "8e047743-e41c-4b95-8ffd-3577bc4be21f", "2026-12-29 22:30:33.133165+00"]
                count: 1
              - table: *17
                row: ["115", "15", "1798583432"]
                count: 1
              - table: *17
                row: ["116", "16", "1798583433"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:30:33.086334+00"]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*29]}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 760228ae03d711f2aab\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "760228ae03d711f2aabd02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:33.532045+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: A, statement: &88 {Redis: {name: SET, text: "SET product:1 762101ca03d711f2b10\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "762101ca03d711f2b10d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *87
            - *87
            - {slot: A, statement: *88, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b4b7b8a9460e4e32885e5c4040e8d2b6''::uuid, ''2026-12-29 22:30:33.995492+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583434) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 760228ae03d711f2aab\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "760228ae03d711f2aabd02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:30:33.532045+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 762101ca03d711f2b10\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "762101ca03d711f2b10d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *89
            - *90
            - [&96 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: {actor: A, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &97 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &98 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *75
            endings: *76
            logs: {}
            state:
              clock: {start: 1798583433.2947562, length: 0.8618743419647217}
              changes:
              - table: *16
                row: ["17", "1", "2", ORD-100017, b4b7b8a9-460e-4e32-885e-5c4040e8d2b6, "2026-12-29 22:30:33.995492+00"]
                count: 1
              - table: *17
                row: ["117", "17", "1798583434"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:30:33.532045+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9]}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET product:1 7685b45803d711f2bc0\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "7685b45803d711f2bc0d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:34.404633+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3f76c0004f054edbaac6c0f3da8ef9c6''::uuid, ''2026-12-29 22:30:34.414836+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798583434) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 7685b45803d711f2bc0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "7685b45803d711f2bc0d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Redis: {name: SET, text: "SET product:1 76ae9d1403d711f2abc\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "76ae9d1403d711f2abc202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-29 22:30:34.675083+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''265036204cda474a9daccfd58ca8a2c8''::uuid, ''2026-12-29 22:30:34.735108+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798583434) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 76ae9d1403d711f2abc\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "76ae9d1403d711f2abc202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 7}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *89
            - *90
            - *91
            - *92
            - *93
            - *94
            - *95
            - [*96, 8]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - *97
            - *98
            reached: 1
            exchanges: [*33, *26]
            endings: *86
            logs: {}
            state:
              clock: {start: 1798583434.229228, length: 0.5457379817962646}
              changes:
              - table: *16
                row: ["18", "1", "2", ORD-100018, "3f76c000-4f05-4edb-aac6-c0f3da8ef9c6", "2026-12-29 22:30:34.414836+00"]
                count: 1
              - table: *16
                row: ["19", "1", "1", ORD-100019, "26503620-4cda-474a-9dac-cfd58ca8a2c8", "2026-12-29 22:30:34.735108+00"]
                count: 1
              - table: *17
                row: ["118", "18", "1798583434"]
                count: 1
              - table: *17
                row: ["119", "19", "1798583434"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:30:34.675083+00"]
                count: 1
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 4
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
          traces: [[{actor: A, label: 3497062496, occurrence: 0}, [{file: dj.py, line: 311, function: redis_inside, is_package: false}, &99 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 4162202473, occurrence: 0}, [&100 {file: dj.py, line: 120, function: sell, is_package: false}, &101 {file: dj.py, line: 312, function: redis_inside, is_package: false}, *99]]]
          naming_table: [[4162202473, *100], [4162202473, *101]]
        fix: Untried
  unchecked: []
  aborted: null
