Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [16, 64], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &81
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &28 {slot: A, statement: &9 {Redis: {name: SET, text: SET lock 1 NX EX 30, arguments: [!bytes 'lock', [49], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2027-01-05 14:41:56.653069+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:06.761421+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''819917d8d9be4d3f9eac67d1d8fd5a07''::uuid, ''2027-01-05 14:42:06.772885+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1799160126) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &10 {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 1", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', [49]], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &3 {Redis: {name: PUBLISH, text: PUBLISH released 1, arguments: [!bytes 'released', [49]], keys: [[PUBLISH, !bytes 'released']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &6 {Redis: {name: SET, text: SET lock 2 NX EX 30, arguments: [!bytes 'lock', [50], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:06.761421+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &8 {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 2", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', [50]], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &38
        - &42 [{id: &16 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &17 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &47 [{id: &41 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &48 [{id: &44 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &49 [{id: &45 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &50 [{id: &46 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &51 [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &52 [{id: &19 {actor: A, label: 258379193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &20 {actor: A, label: 3157712468, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &11 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &12 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &14 {actor: B, label: 258379193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &15 {actor: B, label: 3157712468, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &39 [&122 {slot: A, request: 'GET /redis_pubsub?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /redis_pubsub?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &40 {A: &22 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &21 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1799160126.6987588, length: 0.20894527435302734}
          changes:
          - table: &23
              name: shop_order
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "819917d8-d9be-4d3f-9eac-67d1d8fd5a07", "2027-01-05 14:42:06.772885+00"]
            count: 1
          - table: &24
              name: shop_payment
              columns: [*4, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1799160126"]
            count: 1
          - table: &5
              name: shop_product
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2027-01-05 14:42:06.761421+00"]
            count: 1
          - &25
            table: *5
            row: ["1", "1", "0", "2027-01-05 14:41:56.653069+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [20543, 20549, 25577, 29299, 32771, 33741, 33787, 33971, 34507, 35741, 36053, 36829, 37605, 37919, 37965, 40503, 41005, 41435, 44323, 45751, 46141, 46161]
          delay_queues: []
          has_unread_keys: false
      - plan: &54 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &55 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.014219+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''be2cbb06d8584c26a6fb3b4ff0c897f7''::uuid, ''2027-01-05 14:42:07.028964+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.014219+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &65
        - &69 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &70 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [{id: &68 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &75 [{id: &71 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [{id: &72 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &77 [{id: &73 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &78 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &79 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &66 [&108 {slot: B, request: 'GET /redis_pubsub?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &107 {slot: A, request: 'GET /redis_pubsub?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &67 {A: *21, B: *22}
        logs: {}
        state:
          clock: {start: 1799160126.931633, length: 0.23709845542907715}
          changes:
          - table: *23
            row: ["3", "1", "2", ORD-100003, be2cbb06-d858-4c26-a6fb-3b4ff0c897f7, "2027-01-05 14:42:07.028964+00"]
            count: 1
          - table: *24
            row: ["103", "3", "1799160127"]
            count: 1
          - table: *5
            row: ["1", "0", "0", "2027-01-05 14:42:07.014219+00"]
            count: 1
          - *25
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps:
        - *28
        - *29
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.250601+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''419535cf8e5243558f4770cd53104543''::uuid, ''2027-01-05 14:42:07.279037+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - *33
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.250601+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *35
        - *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *40
        logs: {}
        state:
          clock: {start: 1799160127.1787176, length: 0.29079341888427734}
          changes:
          - table: *23
            row: ["4", "1", "1", ORD-100004, "419535cf-8e52-4355-8f47-70cd53104543", "2027-01-05 14:42:07.279037+00"]
            count: 1
          - table: *24
            row: ["104", "4", "1799160127"]
            count: 1
          - table: *5
            row: ["1", "0", "0", "2027-01-05 14:42:07.250601+00"]
            count: 1
          - *25
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &137 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.580570+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4ef4fd42bc9747d2940fa9bde0f0e27e''::uuid, ''2027-01-05 14:42:08.934201+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1799160128) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - &86 {slot: A, statement: *10, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &87 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &88 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.58057+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *36
            events: &138 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Stalled: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
            trace: &139
            - *42
            - *43
            - &142 [&53 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&89 {id: *41, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &90 [{id: *44, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &91 [{id: *45, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - &92 [{id: *46, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - &93 [&128 {id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - &94 [&117 {id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &95 [&118 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - &96 [{id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &97 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &98 [&119 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &99 [&120 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &100 [&121 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160127.5077214, length: 1.5006263256072998}
              changes:
              - table: *23
                row: ["5", "1", "1", ORD-100005, "4ef4fd42-bc97-47d2-940f-a9bde0f0e27e", "2027-01-05 14:42:08.934201+00"]
                count: 1
              - table: *24
                row: ["105", "5", "1799160128"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:07.58057+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 35
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:16.640321+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''afd33529bc5546328b61106f07ff0b86''::uuid, ''2027-01-05 14:42:16.647777+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1799160136) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:16.640321+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *36
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 8}, {Ended: A}]
            trace:
            - *42
            - *43
            - *47
            - *48
            - *49
            - *50
            - *51
            - *52
            - [*53, 9]
            - [&102 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&103 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&104 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&105 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [&106 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160136.585117, length: 0.13519692420959473}
              changes:
              - table: *23
                row: ["11", "1", "1", ORD-100011, afd33529-bc55-4632-8b61-106f07ff0b86, "2027-01-05 14:42:16.647777+00"]
                count: 1
              - table: *24
                row: ["111", "11", "1799160136"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:16.640321+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - &82
        Reference:
          plan: *54
          fault: null
          steps:
          - *55
          - *56
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:19.703980+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7cf15c6de9b44afcba5feac5ce71c215''::uuid, ''2027-01-05 14:42:19.709761+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1799160139) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - *58
          - *59
          - *60
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:19.70398+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *61
          - *62
          - *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *67
          logs: {}
          state:
            clock: {start: 1799160139.6601856, length: 0.11143779754638672}
            changes:
            - table: *23
              row: ["14", "1", "2", ORD-100014, "7cf15c6d-e9b4-4afc-ba5f-eac5ce71c215", "2027-01-05 14:42:19.709761+00"]
              count: 1
            - table: *24
              row: ["114", "14", "1799160139"]
              count: 1
            - table: *5
              row: ["1", "0", "0", "2027-01-05 14:42:19.70398+00"]
              count: 1
            - *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*68], swaps_workers: false}
            fault: null
            steps:
            - *55
            - *56
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:18.238871+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ea880a26f704480ba9137d17e7ae7788''::uuid, ''2027-01-05 14:42:19.598204+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1799160139) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:18.238871+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - *63
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Stalled: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *69
            - *70
            - [&80 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *68, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *71, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *72, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *73, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *66
            endings: *67
            logs: {}
            state:
              clock: {start: 1799160138.1945221, length: 1.452256679534912}
              changes:
              - table: *23
                row: ["13", "1", "2", ORD-100013, ea880a26-f704-480b-a913-7d17e7ae7788, "2027-01-05 14:42:19.598204+00"]
                count: 1
              - table: *24
                row: ["113", "13", "1799160139"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:18.238871+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 35
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *55
            - *56
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:27.572969+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''42f2db3f7c874065a25a336d5451611a''::uuid, ''2027-01-05 14:42:27.589817+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1799160147) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *59
            - *60
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:27.572969+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - *63
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 8}, {Ended: B}]
            trace:
            - *69
            - *70
            - *74
            - *75
            - *76
            - *77
            - *78
            - *79
            - [*80, 9]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *66
            endings: *67
            logs: {}
            state:
              clock: {start: 1799160147.4593484, length: 0.300673246383667}
              changes:
              - table: *23
                row: ["20", "1", "2", ORD-100020, "42f2db3f-7c87-4065-a25a-336d5451611a", "2027-01-05 14:42:27.589817+00"]
                count: 1
              - table: *24
                row: ["120", "20", "1799160147"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:27.572969+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 15
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *81
        order_varies: false
        entries:
        - *82
        - Reference:
            plan: *27
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.501129+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''bf81c142b5fb454d92b47e982bb17982''::uuid, ''2027-01-05 14:43:54.508081+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100093' WHERE "shop_order"."id" = 93, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (93, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:54.501129+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *36
            events: *37
            trace: *38
            reached: 0
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160234.4512033, length: 0.16071248054504395}
              changes:
              - table: *23
                row: ["93", "1", "1", ORD-100093, bf81c142-b5fb-454d-92b4-7e982bb17982, "2027-01-05 14:43:54.508081+00"]
                count: 1
              - table: *24
                row: ["193", "93", "1799160234"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:43:54.501129+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *27, conditions: &83 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:52.260690+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6fedbb303cab4f398584935d093d36de''::uuid, ''2027-01-05 14:43:52.268999+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100087' WHERE "shop_order"."id" = 87, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (87, 1799160232) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:52.26069+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: *37
                trace: *38
                reached: 0
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160232.2086937, length: 0.158888578414917}
                  changes:
                  - table: *23
                    row: ["87", "1", "1", ORD-100087, "6fedbb30-3cab-4f39-8584-935d093d36de", "2027-01-05 14:43:52.268999+00"]
                    count: 1
                  - table: *24
                    row: ["187", "87", "1799160232"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:52.26069+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states: [[[Absent], [{Expiring: 30000}]], &136 [[{Expiring: 29982}], [{Expiring: 29980}]], [[{Expiring: 29976}], [{Expiring: 29972}]], &129 [[{Expiring: 29968}], [{Expiring: 29967}]], [[{Expiring: 29964}], [{Expiring: 29963}]], [[{Expiring: 29960}], [{Expiring: 29959}]], [[{Expiring: 29958}], [{Expiring: 29957}]], [[{Expiring: 29953}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 30000}]], [[{Expiring: 29980}], [{Expiring: 29977}]], [[{Expiring: 29975}], [{Expiring: 29975}]], [[{Expiring: 29971}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *83, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *28
                - *29
                - *85
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:53.785011+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ea5ffb8be4244c72bad8c988428ac1fc''::uuid, ''2027-01-05 14:43:53.794138+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100088' WHERE "shop_order"."id" = 88, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (88, 1799160233) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *86
                - *87
                - *88
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:53.785011+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Stalled: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
                trace:
                - *42
                - &101 [*53, 2]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*89, 3]
                - *90
                - *91
                - *92
                - *93
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160232.3803997, length: 1.4856414794921875}
                  changes:
                  - table: *23
                    row: ["88", "1", "1", ORD-100088, ea5ffb8b-e424-4c72-bad8-c988428ac1fc, "2027-01-05 14:43:53.794138+00"]
                    count: 1
                  - table: *24
                    row: ["188", "88", "1799160233"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:53.785011+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29954}], [{Expiring: 29953}]]
                  - [[{Expiring: 28658}], [{Expiring: 28655}]]
                  - [[{Expiring: 28651}], [{Expiring: 28646}]]
                  - [[{Expiring: 28642}], [{Expiring: 28640}]]
                  - [[{Expiring: 28636}], [{Expiring: 28634}]]
                  - [[{Expiring: 28632}], [{Expiring: 28630}]]
                  - [[{Expiring: 28628}], [{Expiring: 28627}]]
                  - [[{Expiring: 28622}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 29999}]]
                  - &123 [[{Expiring: 29984}], [{Expiring: 29982}]]
                  - &111 [[{Expiring: 29981}], [{Expiring: 29981}]]
                  - [[{Expiring: 29978}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *84, conditions: &109 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *28
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:54.004709+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *88
                - &113 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.004709+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f496cdb7ef274cab839aa78f1349da46''::uuid, ''2027-01-05 14:43:54.013023+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100089' WHERE "shop_order"."id" = 89, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (89, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &114 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
                trace:
                - *42
                - *101
                - [*102, 3]
                - [&115 {id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *71, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [*103, 8]
                - [*104, 9]
                - [*105, 10]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&116 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 11]
                - [&143 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 12]
                - [*106, 13]
                reached: 1
                exchanges: [*107, *108]
                endings: *67
                logs: {}
                state:
                  clock: {start: 1799160233.8763025, length: 0.18682074546813965}
                  changes:
                  - table: *23
                    row: ["89", "1", "2", ORD-100089, f496cdb7-ef27-4cab-839a-a78f1349da46, "2027-01-05 14:43:54.013023+00"]
                    count: 1
                  - table: *24
                    row: ["189", "89", "1799160234"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:54.004709+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states: [[[Absent], [{Expiring: 30000}]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29980}], [{Expiring: 29978}]], [[{Expiring: 29975}], [{Expiring: 29970}]], [[{Expiring: 29967}], [{Expiring: 29963}]], [[{Expiring: 29959}], [{Expiring: 29958}]], [[{Expiring: 29955}], [{Expiring: 29953}]], [[{Expiring: 29952}], [{Expiring: 29951}]], [[{Expiring: 29947}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &110 {order: [A, B], pauses: [*19, *12], swaps_workers: false}, conditions: *109, is_replay: false}
            run:
              Ok:
                plan: *110
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.118642+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2dc027b54a574c7d86140519d909260f''::uuid, ''2027-01-05 14:43:54.127937+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100090' WHERE "shop_order"."id" = 90, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (90, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:54.118642+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *34
                - *35
                - *36
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Paused: 9}, {Answered: 7}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *42
                - *43
                - *47
                - *48
                - *49
                - *50
                - *51
                - [*53, 8]
                - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 10]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 12]
                - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 13]
                reached: 2
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160234.0728445, length: 0.1501011848449707}
                  changes:
                  - table: *23
                    row: ["90", "1", "1", ORD-100090, "2dc027b5-4a57-4c7d-8614-0519d909260f", "2027-01-05 14:43:54.127937+00"]
                    count: 1
                  - table: *24
                    row: ["190", "90", "1799160234"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:54.118642+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29985}], [{Expiring: 29983}]]
                  - [[{Expiring: 29979}], [{Expiring: 29974}]]
                  - &124 [[{Expiring: 29970}], [{Expiring: 29968}]]
                  - &125 [[{Expiring: 29965}], [{Expiring: 29964}]]
                  - [[{Expiring: 29961}], [{Expiring: 29959}]]
                  - [[{Expiring: 29958}], [{Expiring: 29958}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29983}], [{Expiring: 29982}]]
                  - *111
                  - [[{Expiring: 29974}], [{Expiring: 29972}]]
                  - [[{Expiring: 29971}], [{Expiring: 29970}]]
                  - [[{Expiring: 29967}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: &112 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *109, is_replay: false}
            run:
              Ok:
                plan: *112
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.289808+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''740f2a778a7e495c8c208ebc66661082''::uuid, ''2027-01-05 14:43:54.298341+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100091' WHERE "shop_order"."id" = 91, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (91, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *88
                - *113
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.360799+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &130 {slot: A, statement: *10, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &131 {slot: A, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''837a59789ac94565acd957e369d60992''::uuid, ''2027-01-05 14:43:54.403431+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100092' WHERE "shop_order"."id" = 92, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (92, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *114
                - *35
                - *36
                events: &132 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace: &133
                - *42
                - *43
                - *47
                - *48
                - *49
                - *50
                - &127 [*53, 7]
                - [*102, 8]
                - [*115, 9]
                - [*116, 6]
                - [*117, 10]
                - [*118, 11]
                - [{id: *71, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                - [{id: *72, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                - [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 14]
                - [*119, 15]
                - [*120, 16]
                - [*121, 17]
                reached: 1
                exchanges: &134 [*122, *108]
                endings: &135 {A: *22, B: *22}
                logs: {}
                state:
                  clock: {start: 1799160234.2335582, length: 0.19742989540100098}
                  changes:
                  - table: *23
                    row: ["91", "1", "1", ORD-100091, "740f2a77-8a7e-495c-8c20-8ebc66661082", "2027-01-05 14:43:54.298341+00"]
                    count: 1
                  - table: *23
                    row: ["92", "1", "2", ORD-100092, "837a5978-9ac9-4565-acd9-57e369d60992", "2027-01-05 14:43:54.403431+00"]
                    count: 1
                  - table: *24
                    row: ["191", "91", "1799160234"]
                    count: 1
                  - table: *24
                    row: ["192", "92", "1799160234"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:54.360799+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - *123
                  - &126 [[{Expiring: 29978}], [{Expiring: 29974}]]
                  - *124
                  - *125
                  - [[{Expiring: 29962}], [{Expiring: 29960}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - *123
                  - *126
                  - [[{Expiring: 29962}], [{Expiring: 29957}]]
                  - [[{Expiring: 29948}], [{Expiring: 29946}]]
                  - [[{Expiring: 29945}], [{Expiring: 29944}]]
                  - [[{Expiring: 29935}], [{Expiring: 29934}]]
                  - &141 [[{Expiring: 29930}], [{Expiring: 29929}]]
                  - [[{Expiring: 29926}], [{Expiring: 29925}]]
                  - [[{Expiring: 29923}], [{Expiring: 29922}]]
                  - [[{Expiring: 29919}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *112, conditions: *83, is_replay: false}
            run:
              Ok:
                plan: *112
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:54.677547+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b808f6ef515246e09df2740cb3d7de36''::uuid, ''2027-01-05 14:43:54.685849+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100094' WHERE "shop_order"."id" = 94, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (94, 1799160234) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *85
                - *86
                - *87
                - *88
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:54.677547+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Stalled: B}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}]
                trace:
                - *42
                - *43
                - *47
                - *48
                - *49
                - *50
                - *127
                - [*128, 6]
                - *94
                - *95
                - *96
                - *97
                - *98
                - *99
                - *100
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160234.6333904, length: 1.4503123760223389}
                  changes:
                  - table: *23
                    row: ["94", "1", "1", ORD-100094, b808f6ef-5152-46e0-9df2-740cb3d7de36, "2027-01-05 14:43:54.685849+00"]
                    count: 1
                  - table: *24
                    row: ["194", "94", "1799160234"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:54.677547+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *83
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29986}], [{Expiring: 29984}]]
                  - [[{Expiring: 29981}], [{Expiring: 29976}]]
                  - [[{Expiring: 29973}], [{Expiring: 29971}]]
                  - *129
                  - [[{Expiring: 29965}], [{Expiring: 29963}]]
                  - [[{Expiring: 29921}], [{Expiring: 29920}]]
                  - [[{Expiring: 28629}], [{Expiring: 28627}]]
                  - [[{Expiring: 28622}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - &145 [[{Expiring: 29983}], [{Expiring: 29981}]]
                  - [[{Expiring: 29980}], [{Expiring: 29979}]]
                  - [[{Expiring: 29976}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *112, conditions: *109, is_replay: true}
            run:
              Ok:
                plan: *112
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:56.161059+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e9c5edc5ed5f427eb06aa49e764d9014''::uuid, ''2027-01-05 14:43:56.173648+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100095' WHERE "shop_order"."id" = 95, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (95, 1799160236) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *88
                - *113
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:56.244084+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *130
                - *131
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d0cf461d3852408e8ed50ca61661531a''::uuid, ''2027-01-05 14:43:56.296153+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100096' WHERE "shop_order"."id" = 96, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (96, 1799160236) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *114
                - *35
                - *36
                events: *132
                trace: *133
                reached: 1
                exchanges: *134
                endings: *135
                logs: {}
                state:
                  clock: {start: 1799160236.1005447, length: 0.22733426094055176}
                  changes:
                  - table: *23
                    row: ["95", "1", "1", ORD-100095, e9c5edc5-ed5f-427e-b06a-a49e764d9014, "2027-01-05 14:43:56.173648+00"]
                    count: 1
                  - table: *23
                    row: ["96", "1", "2", ORD-100096, d0cf461d-3852-408e-8ed5-0ca61661531a, "2027-01-05 14:43:56.296153+00"]
                    count: 1
                  - table: *24
                    row: ["195", "95", "1799160236"]
                    count: 1
                  - table: *24
                    row: ["196", "96", "1799160236"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:56.244084+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29982}], [{Expiring: 29979}]]
                  - [[{Expiring: 29972}], [{Expiring: 29966}]]
                  - [[{Expiring: 29962}], [{Expiring: 29959}]]
                  - [[{Expiring: 29956}], [{Expiring: 29954}]]
                  - [[{Expiring: 29951}], [{Expiring: 29949}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - *136
                  - [[{Expiring: 29975}], [{Expiring: 29971}]]
                  - [[{Expiring: 29957}], [{Expiring: 29943}]]
                  - [[{Expiring: 29938}], [{Expiring: 29937}]]
                  - [[{Expiring: 29936}], [{Expiring: 29935}]]
                  - [[{Expiring: 29923}], [{Expiring: 29920}]]
                  - &153 [[{Expiring: 29916}], [{Expiring: 29914}]]
                  - [[{Expiring: 29912}], [{Expiring: 29910}]]
                  - [[{Expiring: 29909}], [{Expiring: 29908}]]
                  - [[{Expiring: 29904}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *137, conditions: &140 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *137
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:43:56.434132+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3494fa2c36e04179a8badb45c034a8f8''::uuid, ''2027-01-05 14:44:02.494058+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100097' WHERE "shop_order"."id" = 97, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (97, 1799160242) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *86
                - *87
                - *88
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:43:56.434132+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: *138
                trace: *139
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160236.3765445, length: 6.184245347976685}
                  changes:
                  - table: *23
                    row: ["97", "1", "1", ORD-100097, "3494fa2c-36e0-4179-a8ba-db45c034a8f8", "2027-01-05 14:44:02.494058+00"]
                    count: 1
                  - table: *24
                    row: ["197", "97", "1799160242"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:43:56.434132+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *140
                  states:
                  - [[Absent], [{Expiring: 29999}]]
                  - [[{Expiring: 29975}], [{Expiring: 29973}]]
                  - *141
                  - [[{Expiring: 23918}], [{Expiring: 23913}]]
                  - [[{Expiring: 23909}], [{Expiring: 23908}]]
                  - [[{Expiring: 23905}], [{Expiring: 23904}]]
                  - [[{Expiring: 23902}], [{Expiring: 23900}]]
                  - [[{Expiring: 23900}], [{Expiring: 23898}]]
                  - [[{Expiring: 23895}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - &152 [[{Expiring: 29981}], [{Expiring: 29979}]]
                  - [[{Expiring: 29977}], [{Expiring: 29977}]]
                  - [[{Expiring: 29973}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *137, conditions: &144 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *137
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:44:02.645665+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''5cc9ca3658ae4ac486c7660e3ec121ec''::uuid, ''2027-01-05 14:44:02.745977+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100098' WHERE "shop_order"."id" = 98, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (98, 1799160242) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *86
                - &146 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &147 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &148
                - *42
                - *43
                - *142
                - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                - [*116, 7]
                - [*143, 8]
                - [*106, 9]
                reached: 1
                exchanges: &149 [*122, {slot: B, request: 'GET /redis_pubsub?buyer=2', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\n<!doctype html>\n<html lang=\"en\">\n<head>\n  <title>Server Error (500)</title>\n</head>\n<body>\n  <h1>Server Error (500)</h1><p></p>\n</body>\n</html>\n"}]
                endings: &150 {A: *22, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "Internal Server Error: /redis_pubsub\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 340, in redis_pubsub\n    while not client.set(\"lock\", buyer, nx=True, ex=30):\n              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n[05/Jan/2027 14:44:02] \"GET /redis_pubsub?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1799160242.5777357, length: 0.3490140438079834}
                  changes:
                  - table: *23
                    row: ["98", "1", "1", ORD-100098, "5cc9ca36-58ae-4ac4-86c7-660e3ec121ec", "2027-01-05 14:44:02.745977+00"]
                    count: 1
                  - table: *24
                    row: ["198", "98", "1799160242"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:44:02.645665+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *144
                  states: [[[Absent], [{Expiring: 30000}]], *145, [[{Expiring: 29941}], [{Expiring: 29940}]], [[{Expiring: 29886}], [{Expiring: 29881}]], [[{Expiring: 29877}], [{Expiring: 29875}]], [[{Expiring: 29873}], [{Expiring: 29872}]], [[{Expiring: 29869}], [{Expiring: 29867}]], [[{Expiring: 29866}], [{Expiring: 29865}]], [[{Expiring: 29860}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *137, conditions: &151 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *137
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:44:02.998957+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ccfcd6a94c214b629b2eeb58cc82ab42''::uuid, ''2027-01-05 14:44:03.059898+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100099' WHERE "shop_order"."id" = 99, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (99, 1799160243) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *86
                - *146
                events: *147
                trace: *148
                reached: 1
                exchanges: *149
                endings: *150
                logs:
                  B: "Internal Server Error: /redis_pubsub\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 340, in redis_pubsub\n    while not client.set(\"lock\", buyer, nx=True, ex=30):\n              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n[05/Jan/2027 14:44:03] \"GET /redis_pubsub?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1799160242.9442737, length: 0.289325475692749}
                  changes:
                  - table: *23
                    row: ["99", "1", "1", ORD-100099, ccfcd6a9-4c21-4b62-9b2e-eb58cc82ab42, "2027-01-05 14:44:03.059898+00"]
                    count: 1
                  - table: *24
                    row: ["199", "99", "1799160243"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:44:02.998957+00"]
                    count: 1
                  - *25
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *151
                  states: [[[Absent], [{Expiring: 29998}]], *152, [[{Expiring: 29936}], [{Expiring: 29934}]], [[{Expiring: 29924}], [{Expiring: 29919}]], *153, [[{Expiring: 29911}], [{Expiring: 29910}]], [[{Expiring: 29909}], [{Expiring: 29907}]], [[{Expiring: 29907}], [{Expiring: 29906}]], [[{Expiring: 29903}], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*16, [{file: dj.py, line: 340, function: redis_pubsub, is_package: false}, &154 {file: dj.py, line: 389, function: purchase, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*17, [&156 {file: dj.py, line: 165, function: save, is_package: false}, &155 {file: dj.py, line: 343, function: redis_pubsub, is_package: false}, *154]], [*41, [&157 {file: dj.py, line: 169, function: save, is_package: false}, *155, *154]]]
            naming_table: [[157521163, *156], [4162202473, *157]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
