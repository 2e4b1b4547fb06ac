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
        - &20 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:07:59.271817+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &6 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''29ea000de4114ecdbca2721283bd96eb''::uuid, ''2026-12-31 19:08:12.007952+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:07:59.271817+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &29 [&37 {id: &10 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [&38 {id: &59 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &31 [&39 {id: &64 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &32 [&40 {id: &65 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &78 [&33 {id: &66 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&34 {id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&35 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &36 [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&67 {slot: A, request: 'GET /rowcount_ignored?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /rowcount_ignored?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744091.8195164, length: 0.3167233467102051}
          changes:
          - table: &14
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "29ea000d-e411-4ecd-bca2-721283bd96eb", "2026-12-31 19:08:12.007952+00"]
            count: 1
          - table: &15
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798744092"]
            count: 1
          - &16
            table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:07:59.271817+00"]
            count: 1
          - &17
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:07:59.271817+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12312, 12851, 17776, 18503, 33203, 33897, 35501, 36161, 37161, 37413, 37415, 38599, 40949, 42337, 42461, 44031, 44247, 44821, 44861, 44951, 45481, 46863]
          delay_queues: []
          has_unread_keys: false
      - plan: &43 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &44 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''bbd2202dd6f14a0fa68529afded6d0ed''::uuid, ''2026-12-31 19:08:12.230074+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &49 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &83 [&50 {id: &60 {actor: B, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &84 [&51 {id: &61 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &85 [&52 {id: &62 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &86 [&53 {id: &63 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&55 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &56 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &57 [&68 {slot: B, request: 'GET /rowcount_ignored?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /rowcount_ignored?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &58 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798744092.1730714, length: 0.12244105339050293}
          changes:
          - table: *14
            row: ["3", "1", "2", ORD-100003, bbd2202d-d6f1-4a0f-a685-29afded6d0ed, "2026-12-31 19:08:12.230074+00"]
            count: 1
          - table: *15
            row: ["103", "3", "1798744092"]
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
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2f95ebd5a9ba43338c51b037bab695f8''::uuid, ''2026-12-31 19:08:12.369297+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798744092.3057342, length: 0.18451690673828125}
          changes:
          - table: *14
            row: ["4", "1", "1", ORD-100004, "2f95ebd5-a9ba-4333-8c51-b037bab695f8", "2026-12-31 19:08:12.369297+00"]
            count: 1
          - table: *15
            row: ["104", "4", "1798744092"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7eb5199093fb4bf19429439939bde8ac''::uuid, ''2026-12-31 19:08:13.639823+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798744093.5624988, length: 0.19889330863952637}
            changes:
            - table: *14
              row: ["7", "1", "1", ORD-100007, "7eb51990-93fb-4bf1-9429-439939bde8ac", "2026-12-31 19:08:13.639823+00"]
              count: 1
            - table: *15
              row: ["107", "7", "1798744093"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d1069cd6cc92407eaf4acbd997f6f6b3''::uuid, ''2026-12-31 19:08:13.909717+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *22
          - *24
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 4}, {Answered: 7}, {Ended: B}]
          trace:
          - *29
          - *30
          - *31
          - *32
          - &41 [*33, 5]
          - &42 [*34, 6]
          - [*35, 4]
          - *36
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744093.805969, length: 0.16123342514038086}
            changes:
            - table: *14
              row: ["8", "1", "1", ORD-100008, d1069cd6-cc92-407e-af4a-cbd997f6f6b3, "2026-12-31 19:08:13.909717+00"]
              count: 1
            - table: *15
              row: ["108", "8", "1798744093"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''848f408a90c14a67a89750a3dee17efd''::uuid, ''2026-12-31 19:08:14.117909+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798744093.9929743, length: 1.4649560451507568}
            changes:
            - table: *14
              row: ["9", "1", "1", ORD-100009, "848f408a-90c1-4a67-a897-50a3dee17efd", "2026-12-31 19:08:14.117909+00"]
              count: 1
            - table: *15
              row: ["109", "9", "1798744094"]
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
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''01a7a307134942659f06d0d928f59e96''::uuid, ''2026-12-31 19:08:15.748977+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744095) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Ended: B}]
          trace:
          - [*37, 1]
          - [*38, 2]
          - [*39, 3]
          - [*40, 4]
          - *41
          - *42
          - [*35, 0]
          - *36
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744095.5743403, length: 0.24541997909545898}
            changes:
            - table: *14
              row: ["10", "1", "1", ORD-100010, "01a7a307-1349-4265-9f06-d0d928f59e96", "2026-12-31 19:08:15.748977+00"]
              count: 1
            - table: *15
              row: ["110", "10", "1798744095"]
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
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''dcbf9147659149d28aa238ebaacf4566''::uuid, ''2026-12-31 19:08:16.052483+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
          trace:
          - *49
          - [*50, 2]
          - [*51, 3]
          - [*52, 4]
          - [*53, 5]
          - [*54, 6]
          - [*55, 1]
          - *56
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798744095.8571107, length: 0.2851097583770752}
            changes:
            - table: *14
              row: ["11", "1", "2", ORD-100011, dcbf9147-6591-49d2-8aa2-38ebaacf4566, "2026-12-31 19:08:16.052483+00"]
              count: 1
            - table: *15
              row: ["111", "11", "1798744096"]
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
            - &70 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &77 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''47d4d8db698a45a2bb7dce112714b689''::uuid, ''2026-12-31 19:08:12.617307+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''feb054a69d404841ae9b325311db34df''::uuid, ''2026-12-31 19:08:12.631640+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: &73 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &74
            - *29
            - [&79 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&80 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *65, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&81 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &75 [*67, *68]
            endings: &76 {A: *13, B: *13}
            logs: {}
            state:
              clock: {start: 1798744092.5206404, length: 0.1317729949951172}
              changes:
              - table: *14
                row: ["5", "1", "2", ORD-100005, "47d4d8db-698a-45a2-bb7d-ce112714b689", "2026-12-31 19:08:12.617307+00"]
                count: 1
              - table: *14
                row: ["6", "1", "1", ORD-100006, feb054a6-9d40-4841-ae9b-325311db34df, "2026-12-31 19:08:12.63164+00"]
                count: 1
              - table: *15
                row: ["105", "5", "1798744092"]
                count: 1
              - table: *15
                row: ["106", "6", "1798744092"]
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
          - plan: *69
            fault: null
            steps:
            - *20
            - *70
            - *71
            - *72
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''83bb4929e0434a4fb491d86171d5ed55''::uuid, ''2026-12-31 19:08:16.642855+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''26c2fc2ff79840318a73272d64fee442''::uuid, ''2026-12-31 19:08:16.751200+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: *73
            trace: *74
            reached: 1
            exchanges: *75
            endings: *76
            logs: {}
            state:
              clock: {start: 1798744096.189931, length: 0.6358633041381836}
              changes:
              - table: *14
                row: ["12", "1", "2", ORD-100012, "83bb4929-e043-4a4f-b491-d86171d5ed55", "2026-12-31 19:08:16.642855+00"]
                count: 1
              - table: *14
                row: ["13", "1", "1", ORD-100013, "26c2fc2f-f798-4031-8a73-272d64fee442", "2026-12-31 19:08:16.7512+00"]
                count: 1
              - table: *15
                row: ["112", "12", "1798744096"]
                count: 1
              - table: *15
                row: ["113", "13", "1798744096"]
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''611b78eb93984bfa81909ae27b7d19f2''::uuid, ''2026-12-31 19:08:17.153715+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744097) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *71
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *77, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''142c3c414a344cdf81e33bb116824838''::uuid, ''2026-12-31 19:08:17.462742+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744097) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *29
            - *30
            - *31
            - *32
            - *78
            - [*79, 6]
            - [*80, 7]
            - [*81, 5]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *75
            endings: *76
            logs: {}
            state:
              clock: {start: 1798744096.9125912, length: 0.6895079612731934}
              changes:
              - table: *14
                row: ["14", "1", "1", ORD-100014, "611b78eb-9398-4bfa-8190-9ae27b7d19f2", "2026-12-31 19:08:17.153715+00"]
                count: 1
              - table: *14
                row: ["15", "1", "2", ORD-100015, "142c3c41-4a34-4cdf-81e3-3bb116824838", "2026-12-31 19:08:17.462742+00"]
                count: 1
              - table: *15
                row: ["114", "14", "1798744097"]
                count: 1
              - table: *15
                row: ["115", "15", "1798744097"]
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
            plan: {order: [B, A], pauses: [*60], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *77, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d7a2a2b1093b4cc098f5a9f0e481ab7b''::uuid, ''2026-12-31 19:08:20.879691+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100022' WHERE "shop_order"."id" = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (22, 1798744100) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f8b37c7f56a3403fa023e60ddf01ebe0''::uuid, ''2026-12-31 19:08:20.940069+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798744100) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *49
            - [&87 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&88 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&89 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &90 [*68, *67]
            endings: *76
            logs: {}
            state:
              clock: {start: 1798744100.4217832, length: 0.598294734954834}
              changes:
              - table: *14
                row: ["22", "1", "1", ORD-100022, d7a2a2b1-093b-4cc0-98f5-a9f0e481ab7b, "2026-12-31 19:08:20.879691+00"]
                count: 1
              - table: *14
                row: ["23", "1", "2", ORD-100023, f8b37c7f-56a3-403f-a023-e60ddf01ebe0, "2026-12-31 19:08:20.940069+00"]
                count: 1
              - table: *15
                row: ["122", "22", "1798744100"]
                count: 1
              - table: *15
                row: ["123", "23", "1798744100"]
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
            - *46
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''50d208fade664f518bc1b7df138673b2''::uuid, ''2026-12-31 19:08:21.264582+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798744101) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *82
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *77, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3bde8203d9084a0f860b8179dcd7b1bc''::uuid, ''2026-12-31 19:08:21.445031+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744101) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *49
            - *83
            - *84
            - *85
            - *86
            - [*87, 6]
            - [*88, 7]
            - [*89, 5]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *90
            endings: *76
            logs: {}
            state:
              clock: {start: 1798744101.08462, length: 0.44016194343566895}
              changes:
              - table: *14
                row: ["24", "1", "2", ORD-100024, "50d208fa-de66-4f51-8bc1-b7df138673b2", "2026-12-31 19:08:21.264582+00"]
                count: 1
              - table: *14
                row: ["25", "1", "1", ORD-100025, "3bde8203-d908-4a0f-860b-8179dcd7b1bc", "2026-12-31 19:08:21.445031+00"]
                count: 1
              - table: *15
                row: ["124", "24", "1798744101"]
                count: 1
              - table: *15
                row: ["125", "25", "1798744101"]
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
          number: 7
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
          traces:
          - [*10, [&92 {file: dj.py, line: 125, function: in_stock, is_package: false}, {file: dj.py, line: 202, function: rowcount_ignored, is_package: false}, &91 {file: dj.py, line: 389, function: purchase, is_package: false}]]
          - [*59, [&93 {file: dj.py, line: 133, function: decrement_if_in_stock, is_package: false}, {file: dj.py, line: 204, function: rowcount_ignored, is_package: false}, *91]]
          - [*64, [&94 {file: dj.py, line: 109, function: place_order, is_package: false}, &95 {file: dj.py, line: 205, function: rowcount_ignored, is_package: false}, *91]]
          naming_table: [[157521163, *92], [122991467, *93], [3174931216, *94], [3174931216, *95]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
