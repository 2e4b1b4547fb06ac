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
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [2, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &16 {slot: A, statement: &1 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:23:40.065351+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &71 {Sql: [[UPDATE "shop_product" SET "views" = 1 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "1", "'2026-12-29 22:23:40.065351+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3fc36326e2d344cdb88032e982c7779b''::uuid, ''2026-12-29 22:23:51.620540+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583031) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
        trace: &38
        - &41 [{id: &9 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [&48 {id: &19 {actor: A, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &73 [&43 {id: &20 {actor: A, label: 157521163, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: &21 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: &22 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&46 {id: &23 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&47 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &39 [&24 {slot: A, request: 'GET /take_recheck?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /take_recheck?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &40 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583031.3946815, length: 0.48039793968200684}
          changes:
          - table: &12
              name: shop_order
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "3fc36326-e2d3-44cd-b880-32e982c7779b", "2026-12-29 22:23:51.62054+00"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*4, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583031"]
            count: 1
          - &14
            table: &5
              name: shop_product
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "1", "0", "2026-12-29 22:23:40.065351+00"]
            count: -1
          - &25
            table: *5
            row: ["1", "1", "1", "2026-12-29 22:23:40.065351+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [13308, 13856, 16997, 27689, 33255, 34045, 34355, 34527, 34721, 34753, 34887, 37717, 38019, 38895, 39015, 40061, 40271, 42831, 43145, 44355, 45739, 45851]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: &53 {Sql: [[UPDATE "shop_product" SET "views" = 2 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "2", "'2026-12-29 22:23:40.065351+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''011777e76bdc440ba4edfdfdf871421b''::uuid, ''2026-12-29 22:23:52.183812+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583032) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
        trace:
        - &72 [&54 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [&55 {id: &29 {actor: B, label: 1981526990, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &80 [&56 {id: &30 {actor: B, label: 157521163, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&57 {id: &31 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&58 {id: &32 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&59 {id: &33 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&60 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &85 [&34 {slot: B, request: 'GET /take_recheck?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &61 {slot: A, request: 'GET /take_recheck?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &62 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798583031.9489205, length: 0.6101644039154053}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, "011777e7-6bdc-440b-a4ed-fdfdf871421b", "2026-12-29 22:23:52.183812+00"]
            count: 1
          - table: *13
            row: ["103", "3", "1798583032"]
            count: 1
          - *14
          - &35
            table: *5
            row: ["1", "1", "2", "2026-12-29 22:23:40.065351+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *16
        - *17
        - *18
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''01cb480ad90f4b0bbbce1fa21232b644''::uuid, ''2026-12-29 22:23:52.824172+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583032) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*24]
        endings: {A: *11}
        logs: {}
        state:
          clock: {start: 1798583032.5828335, length: 0.316786527633667}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, "01cb480a-d90f-4b0b-bbce-1fa21232b644", "2026-12-29 22:23:52.824172+00"]
            count: 1
          - table: *13
            row: ["104", "4", "1798583032"]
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
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *26
        - *27
        - *28
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''e1388612024d4364afaecb26d3a2d187''::uuid, ''2026-12-29 22:23:53.143569+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583033) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*34]
        endings: {B: *11}
        logs: {}
        state:
          clock: {start: 1798583032.9403496, length: 0.24029183387756348}
          changes:
          - table: *12
            row: ["5", "1", "2", ORD-100005, e1388612-024d-4364-afae-cb26d3a2d187, "2026-12-29 22:23:53.143569+00"]
            count: 1
          - table: *13
            row: ["105", "5", "1798583033"]
            count: 1
          - *14
          - *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *16
        - *17
        - *18
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''202d9624472842048cca40e9c31d78eb''::uuid, ''2026-12-29 22:23:53.407946+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583033) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *40
        logs: {}
        state:
          clock: {start: 1798583033.1977427, length: 0.43824100494384766}
          changes:
          - table: *12
            row: ["6", "1", "1", ORD-100006, "202d9624-4728-4204-8cca-40e9c31d78eb", "2026-12-29 22:23:53.407946+00"]
            count: 1
          - table: *13
            row: ["106", "6", "1798583033"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - *17
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2067af42626443d78ec7577c0af7ccb3''::uuid, ''2026-12-29 22:23:54.440645+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798583034) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583034.1939645, length: 0.4786837100982666}
            changes:
            - table: *12
              row: ["9", "1", "1", ORD-100009, "2067af42-6264-43d7-8ec7-577c0af7ccb3", "2026-12-29 22:23:54.440645+00"]
              count: 1
            - table: *13
              row: ["109", "9", "1798583034"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - *17
          - *36
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''120b6ac3079543b0b753f3dbeed55c9b''::uuid, ''2026-12-29 22:23:54.932237+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798583034) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Ended: B}]
          trace:
          - *41
          - *42
          - &49 [*43, 3]
          - &50 [*44, 4]
          - &51 [*45, 5]
          - &52 [*46, 6]
          - [*47, 2]
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583034.7121372, length: 0.33112025260925293}
            changes:
            - table: *12
              row: ["10", "1", "1", ORD-100010, "120b6ac3-0795-43b0-b753-f3dbeed55c9b", "2026-12-29 22:23:54.932237+00"]
              count: 1
            - table: *13
              row: ["110", "10", "1798583034"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - *17
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''c300eee4b34a4235933215dfc4ac1d60''::uuid, ''2026-12-29 22:23:55.315279+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798583035) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583035.11338, length: 1.5071907043457031}
            changes:
            - table: *12
              row: ["11", "1", "1", ORD-100011, c300eee4-b34a-4235-9332-15dfc4ac1d60, "2026-12-29 22:23:55.315279+00"]
              count: 1
            - table: *13
              row: ["111", "11", "1798583035"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - *36
          - *17
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f702b7a5e01740c7a2ed4e59346169c1''::uuid, ''2026-12-29 22:23:56.911606+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798583036) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace:
          - *41
          - [*48, 2]
          - *49
          - *50
          - *51
          - *52
          - [*47, 1]
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798583036.6556053, length: 0.37949419021606445}
            changes:
            - table: *12
              row: ["12", "1", "1", ORD-100012, f702b7a5-e017-40c7-a2ed-4e59346169c1, "2026-12-29 22:23:56.911606+00"]
              count: 1
            - table: *13
              row: ["112", "12", "1798583036"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: B, statement: *53, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &65 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''bc481b165cda4956893be7e7850f105e''::uuid, ''2026-12-29 22:23:57.339296+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798583037) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace:
          - [*54, 1]
          - [*55, 2]
          - [*56, 3]
          - [*57, 4]
          - [*58, 5]
          - [*59, 6]
          - [*60, 0]
          reached: 0
          exchanges: [*61, *34]
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583037.1049566, length: 0.31146669387817383}
            changes:
            - table: *12
              row: ["13", "1", "2", ORD-100013, bc481b16-5cda-4956-893b-e7e7850f105e, "2026-12-29 22:23:57.339296+00"]
              count: 1
            - table: *13
              row: ["113", "13", "1798583037"]
              count: 1
            - *14
            - *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &66 {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *16
            - *17
            - *63
            - *64
            - *65
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''f0615fa6c7ce4c4ea0a8b90d3d0083b6''::uuid, ''2026-12-29 22:23:54.007292+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583034) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''56f36b73485f47198aa517739d86069f''::uuid, ''2026-12-29 22:23:54.097210+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798583034) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &67 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &68
            - *41
            - [&74 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&75 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&76 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&77 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &69 [*24, *34]
            endings: &70 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798583033.6947844, length: 0.4594738483428955}
              changes:
              - table: *12
                row: ["7", "1", "2", ORD-100007, f0615fa6-c7ce-4c4e-a0a8-b90d3d0083b6, "2026-12-29 22:23:54.007292+00"]
                count: 1
              - table: *12
                row: ["8", "1", "1", ORD-100008, "56f36b73-485f-4719-8aa5-17739d86069f", "2026-12-29 22:23:54.09721+00"]
                count: 1
              - table: *13
                row: ["107", "7", "1798583034"]
                count: 1
              - table: *13
                row: ["108", "8", "1798583034"]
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
          - plan: *66
            fault: null
            steps:
            - *16
            - *17
            - *63
            - *64
            - *65
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a1c08fb3f86142ecacb41c0910ca2a89''::uuid, ''2026-12-29 22:23:57.908196+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798583037) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''edb436c584b54a639804b19e748e64eb''::uuid, ''2026-12-29 22:23:57.996035+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798583038) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *67
            trace: *68
            reached: 1
            exchanges: *69
            endings: *70
            logs: {}
            state:
              clock: {start: 1798583037.4630127, length: 0.6244425773620605}
              changes:
              - table: *12
                row: ["14", "1", "2", ORD-100014, a1c08fb3-f861-42ec-acb4-1c0910ca2a89, "2026-12-29 22:23:57.908196+00"]
                count: 1
              - table: *12
                row: ["15", "1", "1", ORD-100015, edb436c5-84b5-4a63-9804-b19e748e64eb, "2026-12-29 22:23:57.996035+00"]
                count: 1
              - table: *13
                row: ["114", "14", "1798583037"]
                count: 1
              - table: *13
                row: ["115", "15", "1798583038"]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*29]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *71, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''afc46db976504b8ca8d1f17b01c9c407''::uuid, ''2026-12-29 22:23:58.405274+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1798583038) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''726d1787554b47beaa910cdb565b04d1''::uuid, ''2026-12-29 22:23:58.539081+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1798583038) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *72
            - [&81 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&82 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&83 {id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&84 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: [*34, *24]
            endings: *70
            logs: {}
            state:
              clock: {start: 1798583038.114675, length: 0.5064897537231445}
              changes:
              - table: *12
                row: ["16", "1", "1", ORD-100016, afc46db9-7650-4b8c-a8d1-f17b01c9c407, "2026-12-29 22:23:58.405274+00"]
                count: 1
              - table: *12
                row: ["17", "1", "2", ORD-100017, "726d1787-554b-47be-aa91-0cdb565b04d1", "2026-12-29 22:23:58.539081+00"]
                count: 1
              - table: *13
                row: ["116", "16", "1798583038"]
                count: 1
              - table: *13
                row: ["117", "17", "1798583038"]
                count: 1
              - *14
              - *35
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
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21]}
            fault: null
            steps:
            - *16
            - *17
            - *18
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''db9f93bc78bc41de94e527ec238500ff''::uuid, ''2026-12-29 22:23:58.995606+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100018' WHERE "shop_order"."id" = 18, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (18, 1798583039) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *41
            - *42
            - *73
            - [*74, 4]
            - [*75, 3]
            - [*76, 5]
            - [*77, 6]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1798583038.7147179, length: 0.5138053894042969}
              changes:
              - table: *12
                row: ["18", "1", "1", ORD-100018, db9f93bc-78bc-41de-94e5-27ec238500ff, "2026-12-29 22:23:58.995606+00"]
                count: 1
              - table: *13
                row: ["118", "18", "1798583039"]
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
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31]}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''2475625b42b94c938e41a93d12b8552f''::uuid, ''2026-12-29 22:23:59.340018+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *78
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100019' WHERE "shop_order"."id" = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (19, 1798583039) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *72
            - *79
            - *80
            - [*81, 4]
            - [*82, 3]
            - [*83, 5]
            - [*84, 6]
            reached: 1
            exchanges: *85
            endings: *62
            logs: {}
            state:
              clock: {start: 1798583039.246736, length: 0.39334702491760254}
              changes:
              - table: *12
                row: ["19", "1", "2", ORD-100019, "2475625b-42b9-4c93-8e41-a93d12b8552f", "2026-12-29 22:23:59.340018+00"]
                count: 1
              - table: *13
                row: ["119", "19", "1798583039"]
                count: 1
              - *14
              - *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE shop_product SET views = 1 WHERE id = 1
        sources:
          was_tried: true
          traces: [[{actor: A, label: 157521163, occurrence: 0}, [&87 {file: dj.py, line: 301, function: take_recheck, is_package: false}, &86 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 1981526990, occurrence: 0}, [&88 {file: dj.py, line: 303, function: take_recheck, is_package: false}, *86]]]
          naming_table: [[157521163, *87], [1981526990, *88]]
        fix: Untried
  unchecked: []
  aborted: null
