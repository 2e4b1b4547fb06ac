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
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &20 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:07:56.527578+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &6 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''9cc7aec5cd5b44329ed730246039481f''::uuid, ''2026-12-31 19:08:09.839588+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798744089) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:07:56.527578+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &37 [&29 {id: &10 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [&30 {id: &59 {actor: A, label: 4272871316, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &78 [&31 {id: &64 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &79 [&32 {id: &65 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &80 [&33 {id: &66 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&34 {id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&35 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &36 [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&67 {slot: A, request: 'GET /f_unconditional?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /f_unconditional?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744089.7600515, length: 0.2079164981842041}
          changes:
          - table: &14
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "9cc7aec5-cd5b-4432-9ed7-30246039481f", "2026-12-31 19:08:09.839588+00"]
            count: 1
          - table: &15
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798744089"]
            count: 1
          - &16
            table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:07:56.527578+00"]
            count: 1
          - &17
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:07:56.527578+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12505, 12804, 16435, 19007, 33935, 34139, 36469, 37037, 38361, 38505, 40975, 41759, 41917, 42631, 42825, 43173, 43979, 44753, 45307, 45671, 46551, 46745]
          delay_queues: []
          has_unread_keys: false
      - plan: &43 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &44 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3ea710fee8114587accfb66a5d9da7a6''::uuid, ''2026-12-31 19:08:10.051831+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744090) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &93 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &94
        - &49 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: &60 {actor: B, label: 4272871316, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &86 [&51 {id: &61 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &87 [&52 {id: &62 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &88 [&53 {id: &63 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&55 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &56 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &57 [&68 {slot: B, request: 'GET /f_unconditional?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /f_unconditional?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &58 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798744089.994496, length: 0.14459919929504395}
          changes:
          - table: *14
            row: ["3", "1", "2", ORD-100003, "3ea710fe-e811-4587-accf-b66a5d9da7a6", "2026-12-31 19:08:10.051831+00"]
            count: 1
          - table: *15
            row: ["103", "3", "1798744090"]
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
      - plan: *19
        fault: null
        steps:
        - *20
        - *21
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''83dd8eed584e4ed89191c0802f84cb76''::uuid, ''2026-12-31 19:08:10.244266+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744090) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798744090.1560855, length: 0.24401164054870605}
          changes:
          - table: *14
            row: ["4", "1", "1", ORD-100004, "83dd8eed-584e-4ed8-9191-c0802f84cb76", "2026-12-31 19:08:10.244266+00"]
            count: 1
          - table: *15
            row: ["104", "4", "1798744090"]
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
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''95a67e9c90df45808098b9b44f4997c4''::uuid, ''2026-12-31 19:08:11.432731+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744091) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - *23
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744091.2930558, length: 0.41951918601989746}
            changes:
            - table: *14
              row: ["7", "1", "1", ORD-100007, "95a67e9c-90df-4580-8098-b9b44f4997c4", "2026-12-31 19:08:11.432731+00"]
              count: 1
            - table: *15
              row: ["107", "7", "1798744091"]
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
          plan: *19
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''120ba4c578964eaa801fe8cf478359dc''::uuid, ''2026-12-31 19:08:11.980526+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744091) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Ended: B}]
          trace:
          - [*29, 1]
          - &38 [*30, 2]
          - &39 [*31, 3]
          - &40 [*32, 4]
          - &41 [*33, 5]
          - &42 [*34, 6]
          - [*35, 0]
          - *36
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744091.767465, length: 0.27059245109558105}
            changes:
            - table: *14
              row: ["8", "1", "1", ORD-100008, "120ba4c5-7896-4eaa-801f-e8cf478359dc", "2026-12-31 19:08:11.980526+00"]
              count: 1
            - table: *15
              row: ["108", "8", "1798744091"]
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
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2c9cae93355a4b6681c152b494ec2da5''::uuid, ''2026-12-31 19:08:12.163354+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - *23
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744092.0623991, length: 1.286813497543335}
            changes:
            - table: *14
              row: ["9", "1", "1", ORD-100009, "2c9cae93-355a-4b66-81c1-52b494ec2da5", "2026-12-31 19:08:12.163354+00"]
              count: 1
            - table: *15
              row: ["109", "9", "1798744092"]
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
          plan: *19
          fault: null
          steps:
          - *20
          - *23
          - *21
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c16c6c5ba78c4f8aab7c8f6720bf52c6''::uuid, ''2026-12-31 19:08:13.449282+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - *24
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Ended: B}]
          trace:
          - *37
          - *38
          - *39
          - *40
          - *41
          - *42
          - [*35, 1]
          - *36
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744093.364238, length: 0.11191725730895996}
            changes:
            - table: *14
              row: ["10", "1", "1", ORD-100010, c16c6c5b-a78c-4f8a-ab7c-8f6720bf52c6, "2026-12-31 19:08:13.449282+00"]
              count: 1
            - table: *15
              row: ["110", "10", "1798744093"]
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
          plan: *43
          fault: null
          steps:
          - *44
          - *45
          - *46
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ce166ee6a89541dfaba782e9a885bd4e''::uuid, ''2026-12-31 19:08:13.562539+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
          trace:
          - *49
          - *50
          - [*51, 3]
          - [*52, 4]
          - [*53, 5]
          - [*54, 6]
          - [*55, 2]
          - *56
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798744093.493718, length: 0.10529470443725586}
            changes:
            - table: *14
              row: ["11", "1", "2", ORD-100011, ce166ee6-a895-41df-aba7-82e9a885bd4e, "2026-12-31 19:08:13.562539+00"]
              count: 1
            - table: *15
              row: ["111", "11", "1798744093"]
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
            plan: &69 {order: [A, B], pauses: [*59], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - &70 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''44e9968b0bdf4213b1ed11d4fbbd0c2a''::uuid, ''2026-12-31 19:08:10.691051+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744090) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f0871b447c85462aa0a9bfbfdf48c770''::uuid, ''2026-12-31 19:08:10.752604+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744090) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: &72 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &73
            - *37
            - [&81 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&82 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *65, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&83 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &74 [*67, *68]
            endings: &75 {A: *13, B: *13}
            logs: {}
            state:
              clock: {start: 1798744090.458326, length: 0.3549532890319824}
              changes:
              - table: *14
                row: ["5", "1", "2", ORD-100005, "44e9968b-0bdf-4213-b1ed-11d4fbbd0c2a", "2026-12-31 19:08:10.691051+00"]
                count: 1
              - table: *14
                row: ["6", "1", "1", ORD-100006, f0871b44-7c85-462a-a0a9-bfbfdf48c770, "2026-12-31 19:08:10.752604+00"]
                count: 1
              - table: *15
                row: ["105", "5", "1798744090"]
                count: 1
              - table: *15
                row: ["106", "6", "1798744090"]
                count: 1
              - &76
                table: *4
                row: ["1", "-1", "0", "2026-12-31 19:07:56.527578+00"]
                count: 1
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
          - plan: *69
            fault: null
            steps:
            - *20
            - *21
            - *70
            - *71
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cf92e98b87ec4e8e8e281111615418de''::uuid, ''2026-12-31 19:08:13.756282+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3d8763a6aeb74200b28039cf501212a4''::uuid, ''2026-12-31 19:08:13.800226+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: *72
            trace: *73
            reached: 1
            exchanges: *74
            endings: *75
            logs: {}
            state:
              clock: {start: 1798744093.6100233, length: 0.22894740104675293}
              changes:
              - table: *14
                row: ["12", "1", "2", ORD-100012, cf92e98b-87ec-4e8e-8e28-1111615418de, "2026-12-31 19:08:13.756282+00"]
                count: 1
              - table: *14
                row: ["13", "1", "1", ORD-100013, "3d8763a6-aeb7-4200-b280-39cf501212a4", "2026-12-31 19:08:13.800226+00"]
                count: 1
              - table: *15
                row: ["112", "12", "1798744093"]
                count: 1
              - table: *15
                row: ["113", "13", "1798744093"]
                count: 1
              - *76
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6beffff24e854852b75b86022c00a414''::uuid, ''2026-12-31 19:08:14.001987+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *70
            - *71
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3650ea786f3044998bbc9c956c4988fc''::uuid, ''2026-12-31 19:08:14.200488+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *37
            - *77
            - *78
            - *79
            - *80
            - [*81, 6]
            - [*82, 7]
            - [*83, 5]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *74
            endings: *75
            logs: {}
            state:
              clock: {start: 1798744093.9104316, length: 0.34625768661499023}
              changes:
              - table: *14
                row: ["14", "1", "1", ORD-100014, "6beffff2-4e85-4852-b75b-86022c00a414", "2026-12-31 19:08:14.001987+00"]
                count: 1
              - table: *14
                row: ["15", "1", "2", ORD-100015, "3650ea78-6f30-4499-8bbc-9c956c4988fc", "2026-12-31 19:08:14.200488+00"]
                count: 1
              - table: *15
                row: ["114", "14", "1798744094"]
                count: 1
              - table: *15
                row: ["115", "15", "1798744094"]
                count: 1
              - *76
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
            plan: {order: [B, A], pauses: [*60], swaps_workers: false}
            fault: null
            steps:
            - *44
            - *45
            - &84 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''da7a223478284648a3eeb0f464dffbe4''::uuid, ''2026-12-31 19:08:15.884175+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798744095) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''96b8e389016b4881865e6576e61f857e''::uuid, ''2026-12-31 19:08:15.948312+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798744095) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *49
            - [&89 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&90 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&91 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &92 [*68, *67]
            endings: *75
            logs: {}
            state:
              clock: {start: 1798744095.606352, length: 0.4178941249847412}
              changes:
              - table: *14
                row: ["22", "1", "1", ORD-100022, da7a2234-7828-4648-a3ee-b0f464dffbe4, "2026-12-31 19:08:15.884175+00"]
                count: 1
              - table: *14
                row: ["23", "1", "2", ORD-100023, "96b8e389-016b-4881-865e-6576e61f857e", "2026-12-31 19:08:15.948312+00"]
                count: 1
              - table: *15
                row: ["122", "22", "1798744095"]
                count: 1
              - table: *15
                row: ["123", "23", "1798744095"]
                count: 1
              - *76
              - *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *44
            - *45
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0ced43a0f60e4fe88d7f7b7ec27dfc1d''::uuid, ''2026-12-31 19:08:16.251700+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *84
            - *85
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''eb44653c34fc4492ab77c45a7834f7f6''::uuid, ''2026-12-31 19:08:16.588502+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *49
            - *50
            - *86
            - *87
            - *88
            - [*89, 6]
            - [*90, 7]
            - [*91, 5]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *92
            endings: *75
            logs: {}
            state:
              clock: {start: 1798744096.0731392, length: 0.5850875377655029}
              changes:
              - table: *14
                row: ["24", "1", "2", ORD-100024, "0ced43a0-f60e-4fe8-8d7f-7b7ec27dfc1d", "2026-12-31 19:08:16.2517+00"]
                count: 1
              - table: *14
                row: ["25", "1", "1", ORD-100025, eb44653c-34fc-4492-ab77-c45a7834f7f6, "2026-12-31 19:08:16.588502+00"]
                count: 1
              - table: *15
                row: ["124", "24", "1798744096"]
                count: 1
              - table: *15
                row: ["125", "25", "1798744096"]
                count: 1
              - *76
              - *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0d65ca1d926d4f6b85b758f20f03ca6b''::uuid, ''2026-12-31 19:08:32.050396+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100041' WHERE "shop_order"."id" = 41, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (41, 1798744112) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - *23
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744111.8050177, length: 0.588017463684082}
            changes:
            - table: *14
              row: ["41", "1", "1", ORD-100041, "0d65ca1d-926d-4f6b-85b7-58f20f03ca6b", "2026-12-31 19:08:32.050396+00"]
              count: 1
            - table: *15
              row: ["141", "41", "1798744112"]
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
          plan: *43
          fault: null
          steps:
          - *44
          - *45
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''412a038b28544d1c870081ff7ffa68d0''::uuid, ''2026-12-31 19:08:32.707057+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100042' WHERE "shop_order"."id" = 42, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (42, 1798744112) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *46
          - *48
          events: *93
          trace: *94
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798744112.4687333, length: 0.539715051651001}
            changes:
            - table: *14
              row: ["42", "1", "2", ORD-100042, "412a038b-2854-4d1c-8700-81ff7ffa68d0", "2026-12-31 19:08:32.707057+00"]
              count: 1
            - table: *15
              row: ["142", "42", "1798744112"]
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
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*10, [&96 {file: dj.py, line: 125, function: in_stock, is_package: false}, {file: dj.py, line: 187, function: f_unconditional, is_package: false}, &95 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*59, [&97 {file: dj.py, line: 129, function: decrement, is_package: false}, {file: dj.py, line: 189, function: f_unconditional, is_package: false}, *95]]]
          naming_table: [[157521163, *96], [4272871316, *97]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
