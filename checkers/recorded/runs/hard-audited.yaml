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
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &18 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:09:39.186979+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &6 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''211bbdd183b24b49bd6f128250836972''::uuid, ''2026-12-31 19:09:53.879579+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798744193) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:39.186979+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
        trace: &23
        - &46 [{id: &9 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: &53 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &48 [{id: &66 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &49 [{id: &67 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &77 [&50 {id: &68 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&51 {id: &54 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&52 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &24 [&69 {slot: A, request: 'GET /audited?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &83 {slot: B, request: 'GET /audited?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744193.5293627, length: 0.6764605045318604}
          changes:
          - table: &12
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "211bbdd1-83b2-4b49-bd6f-128250836972", "2026-12-31 19:09:53.879579+00"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798744193"]
            count: 1
          - &14
            table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:09:39.186979+00"]
            count: 1
          - &15
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:09:39.186979+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [15231, 18173, 25089, 29935, 33119, 33271, 35111, 35593, 35653, 36067, 37861, 38483, 38597, 38701, 40071, 40663, 41851, 42505, 42713, 43827, 44069, 46373]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d0164a4da3b641758d0dd7d886fbfa0b''::uuid, ''2026-12-31 19:09:54.481529+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744194) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
        trace: &32
        - &81 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &86 [{id: &35 {actor: B, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &87 [{id: &36 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &88 [{id: &37 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &89 [{id: &38 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &33 [&40 {slot: B, request: 'GET /audited?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &55 {slot: A, request: 'GET /audited?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &34 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798744194.2640724, length: 0.554241418838501}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, d0164a4d-a3b6-4175-8d0d-d7d886fbfa0b, "2026-12-31 19:09:54.481529+00"]
            count: 1
          - table: *13
            row: ["103", "3", "1798744194"]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps:
        - *18
        - *19
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a884aaaf8b354d198b517f0d22673fda''::uuid, ''2026-12-31 19:09:55.121639+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744195) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744194.8548043, length: 0.5389730930328369}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, a884aaaf-8b35-4d19-8b51-7f0d22673fda, "2026-12-31 19:09:55.121639+00"]
            count: 1
          - table: *13
            row: ["104", "4", "1798744195"]
            count: 1
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''3f01cb13a5ec4f11bc49fdaac72d22ff''::uuid, ''2026-12-31 19:09:56.279429+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744196) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744196.0036063, length: 0.5864639282226562}
            changes:
            - table: *12
              row: ["6", "1", "2", ORD-100006, "3f01cb13-a5ec-4f11-bc49-fdaac72d22ff", "2026-12-31 19:09:56.279429+00"]
              count: 1
            - table: *13
              row: ["106", "6", "1798744196"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &41 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6d440f9158da481f83e9e7f186b3ae66''::uuid, ''2026-12-31 19:09:56.817975+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100102' WHERE "shop_order"."id" = 102, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (102, 1798744196) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &43
          - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *35, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *36, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *37, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *39, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          reached: 0
          exchanges: &44 [*40]
          endings: &45 {B: *11}
          logs: {}
          state:
            clock: {start: 1798744196.6292262, length: 0.2193446159362793}
            changes:
            - table: *12
              row: ["102", "1", "2", ORD-100102, "6d440f91-58da-481f-83e9-e7f186b3ae66", "2026-12-31 19:09:56.817975+00"]
              count: 1
            - table: *13
              row: ["202", "102", "1798744196"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *41
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c76cc526bb784ca0a1756a8398dc70c6''::uuid, ''2026-12-31 19:09:57.186823+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100103' WHERE "shop_order"."id" = 103, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (103, 1798744197) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798744196.9038298, length: 0.3567509651184082}
            changes:
            - table: *12
              row: ["103", "1", "2", ORD-100103, c76cc526-bb78-4ca0-a175-6a8398dc70c6, "2026-12-31 19:09:57.186823+00"]
              count: 1
            - table: *13
              row: ["203", "103", "1798744197"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b3936b1ebd1e43aaa2cdaa1a5ab49855''::uuid, ''2026-12-31 19:09:57.595239+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100104' WHERE "shop_order"."id" = 104, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (104, 1798744197) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744197.3496048, length: 0.479520320892334}
            changes:
            - table: *12
              row: ["104", "1", "2", ORD-100104, b3936b1e-bd1e-43aa-a2cd-aa1a5ab49855, "2026-12-31 19:09:57.595239+00"]
              count: 1
            - table: *13
              row: ["204", "104", "1798744197"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *41
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4e3ddeb6f93a46b284c2157990c7d4a6''::uuid, ''2026-12-31 19:09:58.398885+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100105' WHERE "shop_order"."id" = 105, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (105, 1798744198) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798744198.1761627, length: 0.2920365333557129}
            changes:
            - table: *12
              row: ["105", "1", "2", ORD-100105, "4e3ddeb6-f93a-46b2-84c2-157990c7d4a6", "2026-12-31 19:09:58.398885+00"]
              count: 1
            - table: *13
              row: ["205", "105", "1798744198"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''38dcc253aee14a8398fcb6811f849e07''::uuid, ''2026-12-31 19:09:58.729939+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100106' WHERE "shop_order"."id" = 106, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (106, 1798744198) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744198.5320013, length: 0.32892918586730957}
            changes:
            - table: *12
              row: ["106", "1", "2", ORD-100106, "38dcc253-aee1-4a83-98fc-b6811f849e07", "2026-12-31 19:09:58.729939+00"]
              count: 1
            - table: *13
              row: ["206", "106", "1798744198"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''17c49dfe4ca44b7390ecac63535daf3b''::uuid, ''2026-12-31 19:09:59.280651+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100107' WHERE "shop_order"."id" = 107, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (107, 1798744199) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744198.9758584, length: 1.774846076965332}
            changes:
            - table: *12
              row: ["107", "1", "2", ORD-100107, "17c49dfe-4ca4-4b73-90ec-ac63535daf3b", "2026-12-31 19:09:59.280651+00"]
              count: 1
            - table: *13
              row: ["207", "107", "1798744199"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''bab53d3a84cd46c587a92643047cc265''::uuid, ''2026-12-31 19:10:01.134370+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100108' WHERE "shop_order"."id" = 108, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (108, 1798744201) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744200.8474324, length: 0.4586005210876465}
            changes:
            - table: *12
              row: ["108", "1", "2", ORD-100108, bab53d3a-84cd-46c5-87a9-2643047cc265, "2026-12-31 19:10:01.13437+00"]
              count: 1
            - table: *13
              row: ["208", "108", "1798744201"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *18
          - *19
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''151a402f5f8e40559cd24434b225da62''::uuid, ''2026-12-31 19:10:01.749558+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100109' WHERE "shop_order"."id" = 109, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (109, 1798744201) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 4}, {Ended: B}]
          trace:
          - *46
          - *47
          - *48
          - *49
          - [*50, 5]
          - [*51, 6]
          - [*52, 4]
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744201.3983946, length: 0.4784519672393799}
            changes:
            - table: *12
              row: ["109", "1", "1", ORD-100109, "151a402f-5f8e-4055-9cd2-4434b225da62", "2026-12-31 19:10:01.749558+00"]
              count: 1
            - table: *13
              row: ["209", "109", "1798744201"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*53], swaps_workers: false}
            fault: null
            steps:
            - *18
            - &57 {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &75 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a45eecaf6d544b23bb9aa3fd8cc2917f''::uuid, ''2026-12-31 19:09:55.881060+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744195) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - &61 {slot: A, statement: &76 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('lost the race') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &62 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &63
            - *46
            - [&78 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&79 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&80 {id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: &93 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &64 [*55, *40]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744195.5198834, length: 0.4263772964477539}
              changes:
              - {table: &65 {name: shop_audit, columns: [*3, {name: text, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_audit, is_view: false}, row: ["1", lost the race], count: 1}
              - table: *12
                row: ["5", "1", "2", ORD-100005, a45eecaf-6d54-4b23-bb9a-a3fd8cc2917f, "2026-12-31 19:09:55.88106+00"]
                count: 1
              - table: *13
                row: ["105", "5", "1798744195"]
                count: 1
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *56
            fault: null
            steps:
            - *18
            - *57
            - *58
            - *59
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''e8ab3ff2085548b9893a77193c5fab64''::uuid, ''2026-12-31 19:10:02.690748+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100110' WHERE "shop_order"."id" = 110, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (110, 1798744202) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - *20
            - *61
            events: *62
            trace: *63
            reached: 1
            exchanges: *64
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744201.9596038, length: 0.8597936630249023}
              changes:
              - {table: *65, row: ["2", lost the race], count: 1}
              - table: *12
                row: ["110", "1", "2", ORD-100110, e8ab3ff2-0855-48b9-893a-77193c5fab64, "2026-12-31 19:10:02.690748+00"]
                count: 1
              - table: *13
                row: ["210", "110", "1798744202"]
                count: 1
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], {opener: *9, unaffected: []}]}
      - Reference:
          plan: &70 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *18
          - *19
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d4340ac7019f4493b4319d5942c6c51c''::uuid, ''2026-12-31 19:10:04.166035+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100112' WHERE "shop_order"."id" = 112, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (112, 1798744204) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: &71 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace: &72
          - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *53, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *66, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *67, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *68, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *54, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          reached: 0
          exchanges: &73 [*69]
          endings: &74 {A: *11}
          logs: {}
          state:
            clock: {start: 1798744203.844605, length: 0.38578271865844727}
            changes:
            - table: *12
              row: ["112", "1", "1", ORD-100112, d4340ac7-019f-4493-b431-9d5942c6c51c, "2026-12-31 19:10:04.166035+00"]
              count: 1
            - table: *13
              row: ["212", "112", "1798744204"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *70
          fault: null
          steps:
          - *18
          - *19
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2376482d28624b1da89a33866f754cec''::uuid, ''2026-12-31 19:10:04.576267+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100113' WHERE "shop_order"."id" = 113, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (113, 1798744204) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *71
          trace: *72
          reached: 0
          exchanges: *73
          endings: *74
          logs: {}
          state:
            clock: {start: 1798744204.2966728, length: 0.3814353942871094}
            changes:
            - table: *12
              row: ["113", "1", "1", ORD-100113, "2376482d-2862-4b1d-a89a-33866f754cec", "2026-12-31 19:10:04.576267+00"]
              count: 1
            - table: *13
              row: ["213", "113", "1798744204"]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*54], swaps_workers: false}
            fault: null
            steps:
            - *18
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b838062b3195456590adc1aab5922662''::uuid, ''2026-12-31 19:10:03.197217+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100111' WHERE "shop_order"."id" = 111, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (111, 1798744203) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *58
            - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *75, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: *76, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *46
            - *47
            - *48
            - *49
            - *77
            - [*78, 6]
            - [*79, 7]
            - [*80, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: &82 {actor: B, label: 3085953471, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *24
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744202.9244857, length: 0.8613839149475098}
              changes:
              - {table: *65, row: ["3", lost the race], count: 1}
              - table: *12
                row: ["111", "1", "1", ORD-100111, b838062b-3195-4565-90ad-c1aab5922662, "2026-12-31 19:10:03.197217+00"]
                count: 1
              - table: *13
                row: ["211", "111", "1798744203"]
                count: 1
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *75, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''91716d7ea5144f85858c41193081b635''::uuid, ''2026-12-31 19:10:07.631019+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100117' WHERE "shop_order"."id" = 117, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (117, 1798744207) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: *76, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *81
            - [&90 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&91 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&92 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *82, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*83, *69]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744207.1013641, length: 0.6458721160888672}
              changes:
              - {table: *65, row: ["7", lost the race], count: 1}
              - table: *12
                row: ["117", "1", "1", ORD-100117, "91716d7e-a514-4f85-858c-41193081b635", "2026-12-31 19:10:07.631019+00"]
                count: 1
              - table: *13
                row: ["217", "117", "1798744207"]
                count: 1
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a6e62680d18846dbbe1984339fa6aea5''::uuid, ''2026-12-31 19:10:08.062432+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100118' WHERE "shop_order"."id" = 118, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (118, 1798744208) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *84
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *75, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - {slot: A, statement: *76, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *81
            - *86
            - *87
            - *88
            - *89
            - [*90, 6]
            - [*91, 7]
            - [*92, 5]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *93, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744207.861112, length: 0.578312873840332}
              changes:
              - {table: *65, row: ["8", lost the race], count: 1}
              - table: *12
                row: ["118", "1", "2", ORD-100118, a6e62680-d188-46db-be19-84339fa6aea5, "2026-12-31 19:10:08.062432+00"]
                count: 1
              - table: *13
                row: ["218", "118", "1798744208"]
                count: 1
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups:
    - - leftover
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [*9, [&95 {file: dj.py, line: 125, function: in_stock, is_package: false}, {file: dj.py, line: 265, function: audited, is_package: false}, &94 {file: dj.py, line: 389, function: purchase, is_package: false}]]
          - [*53, [&96 {file: dj.py, line: 133, function: decrement_if_in_stock, is_package: false}, {file: dj.py, line: 196, function: f_conditional, is_package: false}, {file: dj.py, line: 267, function: audited, is_package: false}, *94]]
          - [*93, [&97 {file: dj.py, line: 269, function: audited, is_package: false}, *94]]
          naming_table: [[157521163, *95], [122991467, *96], [3085953471, *97]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
