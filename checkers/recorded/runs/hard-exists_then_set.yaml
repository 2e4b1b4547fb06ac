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
    progress: {coverage: {run: [16, 2], missed: [0, 0], pending: [0, 14]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &126
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: A, statement: &2 {Redis: {name: EXISTS, text: EXISTS lock, arguments: [!bytes 'lock'], keys: [[EXISTS, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Redis: {name: SET, text: SET lock 1 EX 30, arguments: [!bytes 'lock', [49], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2027-01-01 19:47:35.215847+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:47:59.777151+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a91108bf44604462b96ba0849156ff71''::uuid, ''2027-01-01 19:47:59.809521+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798832879) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &4 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &7 {Redis: {name: SET, text: SET lock 2 EX 30, arguments: [!bytes 'lock', [50], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:47:59.777151+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &37
        - &54 [{id: &15 {actor: A, label: 3454387697, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &16 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [&81 {id: &17 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &157 [&82 {id: &61 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &158 [&83 {id: &65 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &159 [&84 {id: &66 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &160 [&85 {id: &67 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &161 [&86 {id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&87 {id: &19 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&88 {id: &10 {actor: B, label: 3454387697, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &89 [{id: &11 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &90 [{id: &12 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &91 [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &92 [{id: &14 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &38 [&72 {slot: A, request: 'GET /exists_then_set?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &71 {slot: B, request: 'GET /exists_then_set?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &39 {A: &21 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &20 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798832879.3766363, length: 1.193525791168213}
          changes:
          - table: &22
              name: shop_order
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, a91108bf-4460-4462-b96b-a0849156ff71, "2027-01-01 19:47:59.809521+00"]
            count: 1
          - table: &23
              name: shop_payment
              columns: [*5, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798832879"]
            count: 1
          - table: &6
              name: shop_product
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2027-01-01 19:47:59.777151+00"]
            count: 1
          - &24
            table: *6
            row: ["1", "1", "0", "2027-01-01 19:47:35.215847+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [13254, 15596, 22969, 26338, 32791, 33511, 35711, 40155, 40439, 40471, 41285, 41577, 41701, 41953, 42217, 42849, 43141, 44379, 45623, 45791, 46095, 46375]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:00.965672+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''4670ef87ef5040feb4520eed77da8cc1''::uuid, ''2027-01-01 19:48:01.002099+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798832881) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:00.965672+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &51
        - &70 [&100 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &73 [&101 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&102 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&103 {id: &55 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&104 {id: &56 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&105 {id: &57 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&106 {id: &58 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&107 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&108 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&109 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &110 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &111 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &112 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - &113 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &52 [&60 {slot: B, request: 'GET /exists_then_set?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &59 {slot: A, request: 'GET /exists_then_set?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &53 {A: *20, B: *21}
        logs: {}
        state:
          clock: {start: 1798832880.625169, length: 1.1839954853057861}
          changes:
          - table: *22
            row: ["3", "1", "2", ORD-100003, "4670ef87-ef50-40fe-b452-0eed77da8cc1", "2027-01-01 19:48:01.002099+00"]
            count: 1
          - table: *23
            row: ["103", "3", "1798832881"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2027-01-01 19:48:00.965672+00"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps:
        - *27
        - *28
        - *29
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:02.309601+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e423d1127a5144c3b4cfe57c65317e05''::uuid, ''2027-01-01 19:48:02.330307+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798832882) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - *33
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:02.309601+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798832881.9089503, length: 1.0679326057434082}
          changes:
          - table: *22
            row: ["4", "1", "1", ORD-100004, e423d112-7a51-44c3-b4cf-e57c65317e05, "2027-01-01 19:48:02.330307+00"]
            count: 1
          - table: *23
            row: ["104", "4", "1798832882"]
            count: 1
          - table: *6
            row: ["1", "0", "0", "2027-01-01 19:48:02.309601+00"]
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
      - &127
        Reference:
          plan: *40
          fault: null
          steps:
          - *41
          - *42
          - *43
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:05.093837+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0b4b94b2f4574463b027b26a334d2764''::uuid, ''2027-01-01 19:48:05.132802+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798832885) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - *47
          - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:05.093837+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *52
          endings: *53
          logs: {}
          state:
            clock: {start: 1798832884.729577, length: 0.9963383674621582}
            changes:
            - table: *22
              row: ["6", "1", "2", ORD-100006, "0b4b94b2-f457-4463-b027-b26a334d2764", "2027-01-01 19:48:05.132802+00"]
              count: 1
            - table: *23
              row: ["106", "6", "1798832885"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:05.093837+00"]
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
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - &78 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &97 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:04.132716+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''727ce7cf17fe4072afeb86dfe3a2069d''::uuid, ''2027-01-01 19:48:04.197866+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798832884) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &98 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:04.132716+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &99 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *54
            - &115 [&64 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &116 [&144 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &117 [&145 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&146 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&147 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&148 {id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&149 {id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&150 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&151 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&136 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &153 [&68 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &154 [&69 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &114 [*59, *60]
            endings: *53
            logs: {}
            state:
              clock: {start: 1798832883.2254145, length: 1.3998022079467773}
              changes:
              - table: *22
                row: ["5", "1", "2", ORD-100005, "727ce7cf-17fe-4072-afeb-86dfe3a2069d", "2027-01-01 19:48:04.197866+00"]
                count: 1
              - table: *23
                row: ["105", "5", "1798832884"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:04.132716+00"]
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
          count: 1
      - Schedule:
          run:
            plan: &172 {order: [A, B], pauses: [*61], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:06.347914+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &135 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''51465a89b1ac4fae9c6826d98adb1fc5''::uuid, ''2027-01-01 19:48:06.536985+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798832886) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: &173 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &174
            - *54
            - *62
            - *63
            - [*64, 4]
            - [&137 {id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &138 [{id: *65, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &139 [{id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &140 [{id: *67, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &141 [*68, 8]
            - &142 [*69, 9]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798832885.8637168, length: 0.7956290245056152}
              changes:
              - table: *22
                row: ["7", "1", "1", ORD-100007, "51465a89-b1ac-4fae-9c68-26d98adb1fc5", "2027-01-01 19:48:06.536985+00"]
                count: 1
              - table: *23
                row: ["107", "7", "1798832886"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:06.347914+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 8
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *42
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:14.229559+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a9e73f4e41414003b03bbf58702f90db''::uuid, ''2027-01-01 19:48:14.278353+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798832894) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:14.229559+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *70
            - [&75 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&76 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&77 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: [*71, *72]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798832893.3684545, length: 1.548342227935791}
              changes:
              - table: *22
                row: ["14", "1", "1", ORD-100014, a9e73f4e-4141-4003-b03b-bf58702f90db, "2027-01-01 19:48:14.278353+00"]
                count: 1
              - table: *23
                row: ["114", "14", "1798832894"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:14.229559+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*55], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *42
            - *43
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:15.697342+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''20415539189a4303ac3eed3acbaae0f1''::uuid, ''2027-01-01 19:48:16.008972+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798832896) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *70
            - *73
            - *74
            - [*75, 4]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *58, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*76, 8]
            - [*77, 9]
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798832895.1081903, length: 1.1094670295715332}
              changes:
              - table: *22
                row: ["15", "1", "2", ORD-100015, "20415539-189a-4303-ac3e-ed3acbaae0f1", "2027-01-01 19:48:16.008972+00"]
                count: 1
              - table: *23
                row: ["115", "15", "1798832896"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:15.697342+00"]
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
          count: 7
      - &128
        Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:29.793292+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e64ed860267f4d5dbc1978b65d1c149c''::uuid, ''2027-01-01 19:48:29.826593+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798832909) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          - *33
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:29.793292+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798832909.196413, length: 1.6780691146850586}
            changes:
            - table: *22
              row: ["25", "1", "1", ORD-100025, e64ed860-267f-4d5d-bc19-78b65d1c149c, "2027-01-01 19:48:29.826593+00"]
              count: 1
            - table: *23
              row: ["125", "25", "1798832909"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:29.793292+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &129
        Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - *78
          - &93 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:32.034105+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''40f9ef5cd5884bcbbaa3d4a05b35415c''::uuid, ''2027-01-01 19:48:32.084454+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798832912) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &94 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *79
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:32.034105+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *80
          events: &95 [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
          trace: &96
          - *54
          - *62
          - [*81, 3]
          - [*82, 4]
          - [*83, 5]
          - [*84, 6]
          - [*85, 7]
          - [*86, 8]
          - [*87, 9]
          - [*88, 2]
          - *89
          - *90
          - *91
          - *92
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798832911.106765, length: 1.6853036880493164}
            changes:
            - table: *22
              row: ["26", "1", "1", ORD-100026, "40f9ef5c-d588-4bcb-baa3-d4a05b35415c", "2027-01-01 19:48:32.084454+00"]
              count: 1
            - table: *23
              row: ["126", "26", "1798832912"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:32.034105+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &130
        Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:33.525153+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''65321f4c8b42404d906a191136c133c1''::uuid, ''2027-01-01 19:48:33.552845+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798832913) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          - *33
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:33.525153+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798832912.9552505, length: 2.4935359954833984}
            changes:
            - table: *22
              row: ["27", "1", "1", ORD-100027, "65321f4c-8b42-404d-906a-191136c133c1", "2027-01-01 19:48:33.552845+00"]
              count: 1
            - table: *23
              row: ["127", "27", "1798832913"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:33.525153+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &131
        Reference:
          plan: *26
          fault: null
          steps:
          - *27
          - *28
          - *78
          - *93
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:35.936129+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''63236f9c03cc49d3b31feabac9547789''::uuid, ''2027-01-01 19:48:35.965129+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100028' WHERE "shop_order"."id" = 28, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (28, 1798832915) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *94
          - *31
          - *79
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:35.936129+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *80
          events: *95
          trace: *96
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798832915.5525517, length: 0.8210062980651855}
            changes:
            - table: *22
              row: ["28", "1", "1", ORD-100028, "63236f9c-03cc-49d3-b31f-eabac9547789", "2027-01-01 19:48:35.965129+00"]
              count: 1
            - table: *23
              row: ["128", "28", "1798832915"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:35.936129+00"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - &132
        Reference:
          plan: *40
          fault: null
          steps:
          - *27
          - *78
          - *79
          - *97
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:37.323056+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''c5e9db80d0f446cc84624ef2ff29f6b4''::uuid, ''2027-01-01 19:48:37.356614+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100029' WHERE "shop_order"."id" = 29, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (29, 1798832917) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *98
          - *80
          - *28
          - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:37.323056+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *99
          - *31
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
          trace:
          - [*100, 1]
          - [*101, 2]
          - [*102, 3]
          - [*103, 4]
          - [*104, 5]
          - [*105, 6]
          - [*106, 7]
          - [*107, 8]
          - [*108, 9]
          - [*109, 0]
          - *110
          - *111
          - *112
          - *113
          reached: 0
          exchanges: *114
          endings: *53
          logs: {}
          state:
            clock: {start: 1798832916.598049, length: 1.302809715270996}
            changes:
            - table: *22
              row: ["29", "1", "2", ORD-100029, c5e9db80-d0f4-46cc-8462-4ef2ff29f6b4, "2027-01-01 19:48:37.356614+00"]
              count: 1
            - table: *23
              row: ["129", "29", "1798832917"]
              count: 1
            - table: *6
              row: ["1", "0", "0", "2027-01-01 19:48:37.323056+00"]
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
            plan: &118 {order: [A, B], pauses: [*16, *55], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - *78
            - *79
            - *97
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:27.776783+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &119 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:27.997575+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''827f76fa0f0143f1841483fde53decb1''::uuid, ''2027-01-01 19:48:28.068972+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1798832908) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *99
            - *31
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''0390674fb0e04f589da2cdfa15d84100''::uuid, ''2027-01-01 19:48:28.451158+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798832908) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *98
            - &120 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &121 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
            trace: &122
            - *54
            - *115
            - *116
            - *117
            - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *61, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *65, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *66, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *67, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 11]
            - [&162 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 12]
            - [{id: *55, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            - [{id: *57, position: 1, pauses_before: 2, is_uncontended: true}, 14]
            - [{id: *58, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            - [&163 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 16]
            - [&164 {id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 17]
            reached: 2
            exchanges: &123 [*72, *60]
            endings: &124 {A: *21, B: *21}
            logs: {}
            state:
              clock: {start: 1798832906.828922, length: 1.9188487529754639}
              changes:
              - table: *22
                row: ["23", "1", "1", ORD-100023, "827f76fa-0f01-43f1-8414-83fde53decb1", "2027-01-01 19:48:28.068972+00"]
                count: 1
              - table: *22
                row: ["24", "1", "2", ORD-100024, "0390674f-b0e0-4f58-9da2-cdfa15d84100", "2027-01-01 19:48:28.451158+00"]
                count: 1
              - table: *23
                row: ["123", "23", "1798832908"]
                count: 1
              - table: *23
                row: ["124", "24", "1798832908"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:27.776783+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 18
          replays:
          - plan: *118
            fault: null
            steps:
            - *27
            - *28
            - *78
            - *79
            - *97
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:39.006054+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *119
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:39.358546+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4c78d56b4dfe4139a4392380c36df9bc''::uuid, ''2027-01-01 19:48:39.385926+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100030' WHERE "shop_order"."id" = 30, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (30, 1798832919) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *99
            - *31
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a3f93020d5004e89b955aa4d43e5c901''::uuid, ''2027-01-01 19:48:39.644912+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100031' WHERE "shop_order"."id" = 31, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (31, 1798832919) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *98
            - *120
            events: *121
            trace: *122
            reached: 2
            exchanges: *123
            endings: *124
            logs: {}
            state:
              clock: {start: 1798832918.0538402, length: 1.7444884777069092}
              changes:
              - table: *22
                row: ["30", "1", "1", ORD-100030, "4c78d56b-4dfe-4139-a439-2380c36df9bc", "2027-01-01 19:48:39.385926+00"]
                count: 1
              - table: *22
                row: ["31", "1", "2", ORD-100031, a3f93020-d500-4e89-b955-aa4d43e5c901, "2027-01-01 19:48:39.644912+00"]
                count: 1
              - table: *23
                row: ["130", "30", "1798832919"]
                count: 1
              - table: *23
                row: ["131", "31", "1798832919"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:39.006054+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 18, {window_end: null, sources: {was_tried: true, traces: [[*15, [{file: dj.py, line: 353, function: exists_then_set, is_package: false}, &125 {file: dj.py, line: 389, function: purchase, is_package: false}]], &180 [*16, [{file: dj.py, line: 355, function: exists_then_set, is_package: false}, *125]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *126
        order_varies: false
        entries:
        - *127
        - *128
        - *129
        - *130
        - *131
        - *132
        - Reference:
            plan: *26
            fault: null
            steps:
            - *27
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:48.977037+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f4af35d5de304b98880f5b9fd5aad01f''::uuid, ''2027-01-01 19:48:48.996838+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100039' WHERE "shop_order"."id" = 39, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (39, 1798832929) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:48.977037+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            events: *36
            trace: *37
            reached: 0
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798832928.7488396, length: 0.5176055431365967}
              changes:
              - table: *22
                row: ["39", "1", "1", ORD-100039, f4af35d5-de30-4b98-880f-5b9fd5aad01f, "2027-01-01 19:48:48.996838+00"]
                count: 1
              - table: *23
                row: ["139", "39", "1798832929"]
                count: 1
              - table: *6
                row: ["1", "0", "0", "2027-01-01 19:48:48.977037+00"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *26, conditions: &133 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:43.029095+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''77e8ec59104c43d8b8bf09f9c0385cd6''::uuid, ''2027-01-01 19:48:43.100035+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100033' WHERE "shop_order"."id" = 33, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (33, 1798832923) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:43.029095+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                events: *36
                trace: *37
                reached: 0
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798832922.0929086, length: 2.0515217781066895}
                  changes:
                  - table: *22
                    row: ["33", "1", "1", ORD-100033, "77e8ec59-104c-43d8-b8bf-09f9c0385cd6", "2027-01-01 19:48:43.100035+00"]
                    count: 1
                  - table: *23
                    row: ["133", "33", "1798832923"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:43.029095+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *133
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29984}]], [[{Expiring: 29662}], [{Expiring: 29638}]], [[{Expiring: 29603}], [{Expiring: 29572}]], [[{Expiring: 29532}], [{Expiring: 29492}]], [[{Expiring: 29458}], [{Expiring: 29439}]], [[{Expiring: 29424}], [{Expiring: 29399}]], [[{Expiring: 29373}], [{Expiring: 29358}]], [[{Expiring: 29331}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29808}], [{Expiring: 29768}]], [[{Expiring: 29757}], [{Expiring: 29739}]], [[{Expiring: 29720}], [Absent]]]
            has_references: false
          - trial: {plan: &134 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *133, is_replay: false}
            run:
              Ok:
                plan: *134
                fault: null
                steps:
                - *27
                - *28
                - *29
                - *135
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:45.025873+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''14cfc4534be64648a9e238a788445de9''::uuid, ''2027-01-01 19:48:45.077197+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100034' WHERE "shop_order"."id" = 34, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (34, 1798832925) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *54
                - *62
                - &143 [*64, 3]
                - &152 [*136, 2]
                - [*137, 4]
                - *138
                - *139
                - *140
                - *141
                - *142
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798832924.2098331, length: 1.083667516708374}
                  changes:
                  - table: *22
                    row: ["34", "1", "1", ORD-100034, "14cfc453-4be6-4648-a9e2-38a788445de9", "2027-01-01 19:48:45.077197+00"]
                    count: 1
                  - table: *23
                    row: ["134", "34", "1798832925"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:45.025873+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *133
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29992}]], [[{Expiring: 29580}], [{Expiring: 29568}]], [[{Expiring: 29507}], [{Expiring: 29484}]], [[{Expiring: 29469}], [{Expiring: 29435}]], [[{Expiring: 29408}], [{Expiring: 29396}]], [[{Expiring: 29365}], [{Expiring: 29344}]], [[{Expiring: 29336}], [{Expiring: 29321}]], [[{Expiring: 29304}], [{Expiring: 29300}]], [[{Expiring: 29278}], [Absent]]]
            has_references: false
          - trial: {plan: *134, conditions: &155 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *134
                fault: null
                steps:
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:46.254745+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - &166 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:46.254745+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''25388b308bf0410dbc18b8a695e4e8a0''::uuid, ''2027-01-01 19:48:46.273125+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100035' WHERE "shop_order"."id" = 35, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (35, 1798832926) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *30
                - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 2}, {Answered: 12}, {Answered: 13}, {Ended: A}]
                trace:
                - *54
                - *62
                - *143
                - [*144, 4]
                - [*145, 5]
                - [*146, 6]
                - [*147, 7]
                - [*148, 8]
                - [*149, 9]
                - [*150, 10]
                - [*151, 11]
                - *152
                - *153
                - *154
                reached: 1
                exchanges: *114
                endings: *53
                logs: {}
                state:
                  clock: {start: 1798832925.4197502, length: 1.1838140487670898}
                  changes:
                  - table: *22
                    row: ["35", "1", "2", ORD-100035, "25388b30-8bf0-410d-bc18-b8a695e4e8a0", "2027-01-01 19:48:46.273125+00"]
                    count: 1
                  - table: *23
                    row: ["135", "35", "1798832926"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:46.254745+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *155
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29964}]], [[Absent], [Absent]], [[Absent], [{Expiring: 29988}]], [[{Expiring: 29891}], [{Expiring: 29874}]], [[{Expiring: 29867}], [{Expiring: 29856}]], [[{Expiring: 29842}], [{Expiring: 29831}]], [[{Expiring: 29811}], [{Expiring: 29781}]], [[{Expiring: 29759}], [{Expiring: 29745}]], [[{Expiring: 29738}], [{Expiring: 29730}]], [[{Expiring: 29695}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &156 {order: [A, B], pauses: [*19, *12], swaps_workers: false}, conditions: *155, is_replay: false}
            run:
              Ok:
                plan: *156
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:46.889330+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a60922ca55e044da9060faa9c20db4d6''::uuid, ''2027-01-01 19:48:46.918208+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100036' WHERE "shop_order"."id" = 36, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (36, 1798832926) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-01 19:48:46.88933+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - &167 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {LockExpired: A}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 8}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *54
                - *62
                - *63
                - *157
                - *158
                - *159
                - *160
                - *161
                - [*64, 9]
                - [*144, 10]
                - [*162, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [*163, 12]
                - [*164, 13]
                reached: 2
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798832926.6758754, length: 1.0226621627807617}
                  changes:
                  - table: *22
                    row: ["36", "1", "1", ORD-100036, a60922ca-55e0-44da-9060-faa9c20db4d6, "2027-01-01 19:48:46.918208+00"]
                    count: 1
                  - table: *23
                    row: ["136", "36", "1798832926"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:46.88933+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *155
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29996}]], [[{Expiring: 29909}], [{Expiring: 29902}]], [[{Expiring: 29890}], [{Expiring: 29878}]], [[{Expiring: 29854}], [{Expiring: 29831}]], [[{Expiring: 29818}], [{Expiring: 29805}]], [[{Expiring: 29777}], [{Expiring: 29762}]], [[{Expiring: 29746}], [{Expiring: 29735}]], [[Absent], [Absent]], [[Absent], [{Expiring: 29980}]], [[{Expiring: 29862}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &165 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *155, is_replay: false}
            run:
              Ok:
                plan: *165
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:47.974705+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f71623dafc424563814f1ede903cef2f''::uuid, ''2027-01-01 19:48:48.005569+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100037' WHERE "shop_order"."id" = 37, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (37, 1798832928) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *32
                - *33
                - *166
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:48.429128+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''652cb61a7c1c40bfaf64f75bf63b2f01''::uuid, ''2027-01-01 19:48:48.555360+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100038' WHERE "shop_order"."id" = 38, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (38, 1798832928) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *167
                events: &170 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Waited: 11}, {Answered: 7}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace: &171
                - *54
                - *62
                - *63
                - *157
                - *158
                - *159
                - *160
                - &168 [*64, 8]
                - [*144, 9]
                - [*145, 10]
                - [*146, 11]
                - &169 [*68, 7]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: *56, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                - [{id: *57, position: 1, pauses_before: 1, is_uncontended: true}, 14]
                - [{id: *58, position: 1, pauses_before: 1, is_uncontended: true}, 15]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 16]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 17]
                reached: 1
                exchanges: *123
                endings: *124
                logs: {}
                state:
                  clock: {start: 1798832927.7654715, length: 0.8825557231903076}
                  changes:
                  - table: *22
                    row: ["37", "1", "1", ORD-100037, f71623da-fc42-4563-814f-1ede903cef2f, "2027-01-01 19:48:48.005569+00"]
                    count: 1
                  - table: *22
                    row: ["38", "1", "2", ORD-100038, "652cb61a-7c1c-40bf-af64-f75bf63b2f01", "2027-01-01 19:48:48.55536+00"]
                    count: 1
                  - table: *23
                    row: ["137", "37", "1798832928"]
                    count: 1
                  - table: *23
                    row: ["138", "38", "1798832928"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:48.429128+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *155
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 29996}]]
                  - [[{Expiring: 29927}], [{Expiring: 29913}]]
                  - [[{Expiring: 29894}], [{Expiring: 29873}]]
                  - [[{Expiring: 29868}], [{Expiring: 29863}]]
                  - [[{Expiring: 29855}], [{Expiring: 29848}]]
                  - [[{Expiring: 29840}], [{Expiring: 29825}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 29994}]]
                  - [[{Expiring: 29855}], [{Expiring: 29827}]]
                  - [[{Expiring: 29807}], [{Expiring: 29780}]]
                  - [[{Expiring: 29746}], [{Expiring: 29736}]]
                  - [[{Expiring: 29725}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *165, conditions: *133, is_replay: false}
            run:
              Ok:
                plan: *165
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:49.543624+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''75ce99bd534c4d6e97e6b13f3e676466''::uuid, ''2027-01-01 19:48:49.582577+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100040' WHERE "shop_order"."id" = 40, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (40, 1798832929) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *135
                - *31
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Ended: A}]
                trace:
                - *54
                - *62
                - *63
                - *157
                - *158
                - *159
                - *160
                - *168
                - *169
                - *142
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798832929.3865106, length: 0.34734201431274414}
                  changes:
                  - table: *22
                    row: ["40", "1", "1", ORD-100040, "75ce99bd-534c-4d6e-97e6-b13f3e676466", "2027-01-01 19:48:49.582577+00"]
                    count: 1
                  - table: *23
                    row: ["140", "40", "1798832929"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:49.543624+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *133
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29946}], [{Expiring: 29944}]], [[{Expiring: 29938}], [{Expiring: 29906}]], [[{Expiring: 29898}], [{Expiring: 29893}]], [[{Expiring: 29885}], [{Expiring: 29876}]], [[{Expiring: 29855}], [{Expiring: 29845}]], [[{Expiring: 29786}], [{Expiring: 29785}]], [[{Expiring: 29770}], [{Expiring: 29767}]], [[{Expiring: 29765}], [Absent]]]
            has_references: false
          - trial: {plan: *165, conditions: *155, is_replay: true}
            run:
              Ok:
                plan: *165
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:49.829114+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''76620be383a94a6baf1f5a56bdc575f9''::uuid, ''2027-01-01 19:48:49.842736+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100041' WHERE "shop_order"."id" = 41, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (41, 1798832929) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *32
                - *33
                - *166
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:49.995231+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a6de73b9ca0142d7932331629dfe7f1d''::uuid, ''2027-01-01 19:48:50.074461+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100042' WHERE "shop_order"."id" = 42, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (42, 1798832930) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *167
                events: *170
                trace: *171
                reached: 1
                exchanges: *123
                endings: *124
                logs: {}
                state:
                  clock: {start: 1798832929.7554207, length: 0.4057505130767822}
                  changes:
                  - table: *22
                    row: ["41", "1", "1", ORD-100041, "76620be3-83a9-4a6b-af1f-5a56bdc575f9", "2027-01-01 19:48:49.842736+00"]
                    count: 1
                  - table: *22
                    row: ["42", "1", "2", ORD-100042, a6de73b9-ca01-42d7-9323-31629dfe7f1d, "2027-01-01 19:48:50.074461+00"]
                    count: 1
                  - table: *23
                    row: ["141", "41", "1798832929"]
                    count: 1
                  - table: *23
                    row: ["142", "42", "1798832930"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:49.995231+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *155
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29974}], [{Expiring: 29970}]]
                  - [[{Expiring: 29964}], [{Expiring: 29957}]]
                  - [[{Expiring: 29952}], [{Expiring: 29951}]]
                  - [[{Expiring: 29943}], [{Expiring: 29942}]]
                  - [[{Expiring: 29940}], [{Expiring: 29939}]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 29998}]]
                  - [[{Expiring: 29951}], [{Expiring: 29949}]]
                  - [[{Expiring: 29944}], [{Expiring: 29941}]]
                  - [[{Expiring: 29926}], [{Expiring: 29909}]]
                  - [[{Expiring: 29906}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *172, conditions: &175 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *172
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:50.861770+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *135
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0008d37209304b36af42d9ca0115c5b0''::uuid, ''2027-01-01 19:48:51.065659+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100043' WHERE "shop_order"."id" = 43, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (43, 1798832931) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                events: *173
                trace: *174
                reached: 1
                exchanges: *38
                endings: *39
                logs: {}
                state:
                  clock: {start: 1798832930.5107665, length: 0.6709563732147217}
                  changes:
                  - table: *22
                    row: ["43", "1", "1", ORD-100043, "0008d372-0930-4b36-af42-d9ca0115c5b0", "2027-01-01 19:48:51.065659+00"]
                    count: 1
                  - table: *23
                    row: ["143", "43", "1798832931"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:50.86177+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *175
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29988}]], [[{Expiring: 29813}], [{Expiring: 29810}]], [[{Expiring: 29653}], [{Expiring: 29653}]], [[{Expiring: 29629}], [{Expiring: 29606}]], [[{Expiring: 29603}], [{Expiring: 29598}]], [[{Expiring: 29590}], [{Expiring: 29588}]], [[{Expiring: 29581}], [{Expiring: 29577}]], [[{Expiring: 29568}], [{Expiring: 29544}]], [[{Expiring: 29535}], [Absent]]]
            has_references: false
          - trial: {plan: *172, conditions: &176 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *172
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:51.824769+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6cdf575fd2304aeda86ca2758354be2a''::uuid, ''2027-01-01 19:48:52.293360+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100044' WHERE "shop_order"."id" = 44, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (44, 1798832932) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                events: *173
                trace: *174
                reached: 1
                exchanges: &177 [*72, {slot: B, request: 'GET /exists_then_set?buyer=2', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\n<!doctype html>\n<html lang=\"en\">\n<head>\n  <title>Server Error (500)</title>\n</head>\n<body>\n  <h1>Server Error (500)</h1><p></p>\n</body>\n</html>\n"}]
                endings: &178 {A: *21, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "Internal Server Error: /exists_then_set\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/dj.py\", line 353, in exists_then_set\n    if client.exists(\"lock\"):\n       ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 2977, in exists\n    return self.execute_command(\"EXISTS\", *names, keys=names)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n[01/Jan/2027 19:48:52] \"GET /exists_then_set?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1798832931.2928233, length: 1.5885274410247803}
                  changes:
                  - table: *22
                    row: ["44", "1", "1", ORD-100044, "6cdf575f-d230-4aed-a86c-a2758354be2a", "2027-01-01 19:48:52.29336+00"]
                    count: 1
                  - table: *23
                    row: ["144", "44", "1798832932"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:51.824769+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *176
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29814}], [{Expiring: 29801}]], [[{Expiring: 29534}], [{Expiring: 29531}]], [[{Expiring: 29372}], [{Expiring: 29331}]], [[{Expiring: 29318}], [{Expiring: 29282}]], [[{Expiring: 29201}], [{Expiring: 29172}]], [[{Expiring: 29079}], [{Expiring: 29062}]], [[{Expiring: 29050}], [{Expiring: 29019}]], [[{Expiring: 28988}], [Absent]]]
            has_references: false
          - trial: {plan: *172, conditions: &179 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *172
                fault: null
                steps:
                - *27
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-01 19:48:53.589012+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''20f6a0590aa448499ed7b40a2eb86029''::uuid, ''2027-01-01 19:48:53.849971+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100045' WHERE "shop_order"."id" = 45, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (45, 1798832933) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                events: *173
                trace: *174
                reached: 1
                exchanges: *177
                endings: *178
                logs:
                  B: "Internal Server Error: /exists_then_set\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/dj.py\", line 353, in exists_then_set\n    if client.exists(\"lock\"):\n       ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 2977, in exists\n    return self.execute_command(\"EXISTS\", *names, keys=names)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n[01/Jan/2027 19:48:53] \"GET /exists_then_set?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1798832933.0805426, length: 1.0982751846313477}
                  changes:
                  - table: *22
                    row: ["45", "1", "1", ORD-100045, "20f6a059-0aa4-4849-9ed7-b40a2eb86029", "2027-01-01 19:48:53.849971+00"]
                    count: 1
                  - table: *23
                    row: ["145", "45", "1798832933"]
                    count: 1
                  - table: *6
                    row: ["1", "0", "0", "2027-01-01 19:48:53.589012+00"]
                    count: 1
                  - *24
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *179
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 29986}]], [[{Expiring: 29760}], [{Expiring: 29740}]], [[{Expiring: 29555}], [{Expiring: 29554}]], [[{Expiring: 29496}], [{Expiring: 29477}]], [[{Expiring: 29456}], [{Expiring: 29439}]], [[{Expiring: 29429}], [{Expiring: 29420}]], [[{Expiring: 29397}], [{Expiring: 29386}]], [[{Expiring: 29378}], [{Expiring: 29357}]], [[{Expiring: 29347}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [*180], naming_table: []}
          "3": {was_tried: true, traces: [[*19, [{file: dj.py, line: 359, function: exists_then_set, is_package: false}, *125]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*17, [&182 {file: dj.py, line: 165, function: save, is_package: false}, &181 {file: dj.py, line: 357, function: exists_then_set, is_package: false}, *125]], [*61, [&183 {file: dj.py, line: 169, function: save, is_package: false}, *181, *125]]]
            naming_table: [[157521163, *182], [4162202473, *183]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
