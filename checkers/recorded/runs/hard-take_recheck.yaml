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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: A, statement: &1 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:09:39.906778+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &26 {Sql: [[UPDATE "shop_product" SET "views" = 1 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "1", "'2026-12-31 19:09:39.906778+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7459c2a9824a488e8f03a61261b50f7c''::uuid, ''2026-12-31 19:09:53.389063+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798744193) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
        trace: &22
        - &55 [&27 {id: &9 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &70 [&28 {id: &51 {actor: A, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &71 [&29 {id: &61 {actor: A, label: 157521163, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&30 {id: &62 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&31 {id: &63 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&32 {id: &64 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&33 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &23 [&37 {slot: A, request: 'GET /take_recheck?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &36 {slot: B, request: 'GET /take_recheck?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &24 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744193.1785543, length: 0.49397802352905273}
          changes:
          - table: &12
              name: shop_order
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "7459c2a9-824a-488e-8f03-a61261b50f7c", "2026-12-31 19:09:53.389063+00"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*4, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798744193"]
            count: 1
          - &14
            table: &5
              name: shop_product
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "1", "0", "2026-12-31 19:09:39.906778+00"]
            count: -1
          - &25
            table: *5
            row: ["1", "1", "1", "2026-12-31 19:09:39.906778+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [18687, 21437, 24172, 28002, 32995, 33079, 34113, 34235, 35459, 36389, 36497, 36569, 37949, 39321, 39395, 39949, 39955, 41337, 42585, 43971, 45155, 46585]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &76 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: B, statement: &39 {Sql: [[UPDATE "shop_product" SET "views" = 2 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "2", "'2026-12-31 19:09:39.906778+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''1659dfd047f94ba383229f854dade5e9''::uuid, ''2026-12-31 19:09:54.107979+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744194) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
        trace:
        - &82 [&40 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &84 [&41 {id: &56 {actor: B, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &85 [&42 {id: &57 {actor: B, label: 157521163, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&43 {id: &58 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&44 {id: &59 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&45 {id: &60 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&46 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &90 [&48 {slot: B, request: 'GET /take_recheck?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &47 {slot: A, request: 'GET /take_recheck?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &49 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798744193.7389753, length: 0.6709692478179932}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, "1659dfd0-47f9-4ba3-8322-9f854dade5e9", "2026-12-31 19:09:54.107979+00"]
            count: 1
          - table: *13
            row: ["103", "3", "1798744194"]
            count: 1
          - *14
          - &50
            table: *5
            row: ["1", "1", "2", "2026-12-31 19:09:39.906778+00"]
            count: 1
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
        - *18
        - *19
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''5c37ec8c91d9463baa6ede1384f0dd7b''::uuid, ''2026-12-31 19:09:54.575160+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744194) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *24
        logs: {}
        state:
          clock: {start: 1798744194.449811, length: 0.2072155475616455}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, "5c37ec8c-91d9-463b-aa6e-de1384f0dd7b", "2026-12-31 19:09:54.57516+00"]
            count: 1
          - table: *13
            row: ["104", "4", "1798744194"]
            count: 1
          - *14
          - *25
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
          - *18
          - *19
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''acb68efb4a4b4436b0dbf0a55841c68a''::uuid, ''2026-12-31 19:09:55.702588+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744195) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798744195.5082133, length: 0.47974658012390137}
            changes:
            - table: *12
              row: ["7", "1", "1", ORD-100007, acb68efb-4a4b-4436-b0db-f0a55841c68a, "2026-12-31 19:09:55.702588+00"]
              count: 1
            - table: *13
              row: ["107", "7", "1798744195"]
              count: 1
            - *14
            - *25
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
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ef53bd5dd98f46199cd5b3c7de99e727''::uuid, ''2026-12-31 19:09:56.300495+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744196) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &34 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &35
          - [*27, 1]
          - [*28, 2]
          - [*29, 3]
          - [*30, 4]
          - [*31, 5]
          - [*32, 6]
          - [*33, 0]
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798744196.0335517, length: 0.3634059429168701}
            changes:
            - table: *12
              row: ["8", "1", "1", ORD-100008, ef53bd5d-d98f-4619-9cd5-b3c7de99e727, "2026-12-31 19:09:56.300495+00"]
              count: 1
            - table: *13
              row: ["108", "8", "1798744196"]
              count: 1
            - *14
            - *25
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
          - *18
          - *19
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''18946c44777e4b21ae58e25567497138''::uuid, ''2026-12-31 19:09:56.790405+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744196) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798744196.482152, length: 1.6609690189361572}
            changes:
            - table: *12
              row: ["9", "1", "1", ORD-100009, "18946c44-777e-4b21-ae58-e25567497138", "2026-12-31 19:09:56.790405+00"]
              count: 1
            - table: *13
              row: ["109", "9", "1798744196"]
              count: 1
            - *14
            - *25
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
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &78 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &79 {slot: A, statement: *26, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &80 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e60dbf1883964782beae94d2997256a7''::uuid, ''2026-12-31 19:09:58.397367+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744198) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *34
          trace: *35
          reached: 0
          exchanges: [*36, *37]
          endings: *24
          logs: {}
          state:
            clock: {start: 1798744198.1916494, length: 0.2975497245788574}
            changes:
            - table: *12
              row: ["10", "1", "1", ORD-100010, e60dbf18-8396-4782-beae-94d2997256a7, "2026-12-31 19:09:58.397367+00"]
              count: 1
            - table: *13
              row: ["110", "10", "1798744198"]
              count: 1
            - *14
            - *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *38
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &52 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &53 {slot: B, statement: *39, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &54 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''57d33dd27066444385cd9104e9fdc0c7''::uuid, ''2026-12-31 19:09:58.910614+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744198) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace:
          - [*40, 1]
          - [*41, 2]
          - [*42, 3]
          - [*43, 4]
          - [*44, 5]
          - [*45, 6]
          - [*46, 0]
          reached: 0
          exchanges: [*47, *48]
          endings: *49
          logs: {}
          state:
            clock: {start: 1798744198.5449, length: 0.484619140625}
            changes:
            - table: *12
              row: ["11", "1", "2", ORD-100011, "57d33dd2-7066-4443-85cd-9104e9fdc0c7", "2026-12-31 19:09:58.910614+00"]
              count: 1
            - table: *13
              row: ["111", "11", "1798744198"]
              count: 1
            - *14
            - *50
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &65 {order: [A, B], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - *52
            - *53
            - *54
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f996e6a708974f3badef7977f8d52f3c''::uuid, ''2026-12-31 19:09:55.234133+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744195) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a8224599cc494d61b3ab8127d5bc6372''::uuid, ''2026-12-31 19:09:55.301909+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744195) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &66 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &67
            - *55
            - [&72 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&73 {id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&74 {id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&75 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &68 [*37, *48]
            endings: &69 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798744194.6941078, length: 0.6918697357177734}
              changes:
              - table: *12
                row: ["5", "1", "2", ORD-100005, f996e6a7-0897-4f3b-adef-7977f8d52f3c, "2026-12-31 19:09:55.234133+00"]
                count: 1
              - table: *12
                row: ["6", "1", "1", ORD-100006, a8224599-cc49-4d61-b3ab-8127d5bc6372, "2026-12-31 19:09:55.301909+00"]
                count: 1
              - table: *13
                row: ["105", "5", "1798744195"]
                count: 1
              - table: *13
                row: ["106", "6", "1798744195"]
                count: 1
              - *14
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *65
            fault: null
            steps:
            - *17
            - *18
            - *52
            - *53
            - *54
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''11028a1c11bd49bd9434ec85adb43554''::uuid, ''2026-12-31 19:09:59.649382+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744199) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f1671c0924b64b1c9061e861ba06ac4d''::uuid, ''2026-12-31 19:09:59.759270+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744199) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *66
            trace: *67
            reached: 1
            exchanges: *68
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744199.1315947, length: 0.6766996383666992}
              changes:
              - table: *12
                row: ["12", "1", "2", ORD-100012, "11028a1c-11bd-49bd-9434-ec85adb43554", "2026-12-31 19:09:59.649382+00"]
                count: 1
              - table: *12
                row: ["13", "1", "1", ORD-100013, f1671c09-24b6-4b1c-9061-e861ba06ac4d, "2026-12-31 19:09:59.75927+00"]
                count: 1
              - table: *13
                row: ["112", "12", "1798744199"]
                count: 1
              - table: *13
                row: ["113", "13", "1798744199"]
                count: 1
              - *14
              - *25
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
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*62], swaps_workers: false}
            fault: null
            steps:
            - *17
            - *18
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''8f8b3b80dce744d08914dad272bf73f0''::uuid, ''2026-12-31 19:10:00.254271+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744200) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *55
            - *70
            - *71
            - [*72, 4]
            - [*73, 3]
            - [*74, 5]
            - [*75, 6]
            reached: 1
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1798744199.9115455, length: 0.6816105842590332}
              changes:
              - table: *12
                row: ["14", "1", "1", ORD-100014, "8f8b3b80-dce7-44d0-8914-dad272bf73f0", "2026-12-31 19:10:00.254271+00"]
                count: 1
              - table: *13
                row: ["114", "14", "1798744200"]
                count: 1
              - *14
              - *25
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
            - *76
            - *77
            - *78
            - *79
            - *80
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''996915899f5c40af9c47a81bab605509''::uuid, ''2026-12-31 19:10:03.296921+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798744203) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''99b56f37155545fbbc49f664174ab7e6''::uuid, ''2026-12-31 19:10:03.422520+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798744203) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *82
            - [&86 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&87 {id: *58, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&88 {id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&89 {id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: [*48, *37]
            endings: *69
            logs: {}
            state:
              clock: {start: 1798744202.7677817, length: 0.8137054443359375}
              changes:
              - table: *12
                row: ["18", "1", "1", ORD-100018, "99691589-9f5c-40af-9c47-a81bab605509", "2026-12-31 19:10:03.296921+00"]
                count: 1
              - table: *12
                row: ["19", "1", "2", ORD-100019, "99b56f37-1555-45fb-bc49-f664174ab7e6", "2026-12-31 19:10:03.42252+00"]
                count: 1
              - table: *13
                row: ["118", "18", "1798744203"]
                count: 1
              - table: *13
                row: ["119", "19", "1798744203"]
                count: 1
              - *14
              - *50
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
            plan: {order: [B, A], pauses: [*58], swaps_workers: false}
            fault: null
            steps:
            - *76
            - *77
            - *81
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7618b456e7e24d34a655ad5505d2200b''::uuid, ''2026-12-31 19:10:03.946293+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100020' WHERE "shop_order"."id" = 20, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (20, 1798744204) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *82
            - *84
            - *85
            - [*86, 4]
            - [*87, 3]
            - [*88, 5]
            - [*89, 6]
            reached: 1
            exchanges: *90
            endings: *49
            logs: {}
            state:
              clock: {start: 1798744203.7032564, length: 0.6219780445098877}
              changes:
              - table: *12
                row: ["20", "1", "2", ORD-100020, "7618b456-e7e2-4d34-a655-ad5505d2200b", "2026-12-31 19:10:03.946293+00"]
                count: 1
              - table: *13
                row: ["120", "20", "1798744204"]
                count: 1
              - *14
              - *50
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE shop_product SET views = 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*9, [&92 {file: dj.py, line: 301, function: take_recheck, is_package: false}, &91 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*51, [&93 {file: dj.py, line: 303, function: take_recheck, is_package: false}, *91]]]
          naming_table: [[157521163, *92], [1981526990, *93]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
