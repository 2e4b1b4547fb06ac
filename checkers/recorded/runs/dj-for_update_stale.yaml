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
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [0, 22]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &22 {slot: A, statement: &3 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:08:00.285216+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &4 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21 FOR UPDATE', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:12.726682+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''120e0e530687434e8d27b39926075887''::uuid, ''2026-12-31 19:08:12.733627+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:12.726682+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &28
        - &33 [{id: &12 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: &13 {actor: A, label: 2210251805, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &35 [{id: &67 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: &68 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: &69 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&38 {id: &70 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&39 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&40 {id: &9 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &41 [{id: &10 {actor: B, label: 2210251805, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &42 [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &29 [&46 {slot: A, request: 'GET /for_update_stale?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &45 {slot: B, request: 'GET /for_update_stale?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &30 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744092.6756258, length: 0.14139509201049805}
          changes:
          - table: &17
              name: shop_order
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "120e0e53-0687-434e-8d27-b39926075887", "2026-12-31 19:08:12.733627+00"]
            count: 1
          - table: &18
              name: shop_payment
              columns: [*6, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798744092"]
            count: 1
          - table: &7
              name: shop_product
              columns: [*6, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:08:12.726682+00"]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", "2026-12-31 19:08:00.285216+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [21703, 24337, 27608, 28708, 34981, 35525, 35983, 36641, 37841, 37905, 38661, 38697, 39297, 41427, 42135, 42349, 42445, 42565, 42943, 43371, 44787, 45279]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &86 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:12.882583+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''292ceb57dcfd49ed812c7defa7d7bd7b''::uuid, ''2026-12-31 19:08:12.897386+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798744092) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:12.882583+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - &89 [&51 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &92 [&52 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&53 {id: &63 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&54 {id: &64 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&55 {id: &65 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&56 {id: &66 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&57 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&58 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &59 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &60 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &61 [&71 {slot: B, request: 'GET /for_update_stale?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /for_update_stale?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &62 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744092.8286417, length: 0.1432020664215088}
          changes:
          - table: *17
            row: ["3", "1", "2", ORD-100003, "292ceb57-dcfd-49ed-812c-7defa7d7bd7b", "2026-12-31 19:08:12.897386+00"]
            count: 1
          - table: *18
            row: ["103", "3", "1798744092"]
            count: 1
          - table: *7
            row: ["1", "0", "0", "2026-12-31 19:08:12.882583+00"]
            count: 1
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - *22
        - *23
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:13.033914+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4b656e0aadd7470c816f03729e41df7a''::uuid, ''2026-12-31 19:08:13.041987+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &25 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:13.033914+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *26
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798744092.9811888, length: 0.13654756546020508}
          changes:
          - table: *17
            row: ["4", "1", "1", ORD-100004, "4b656e0a-add7-470c-816f-03729e41df7a", "2026-12-31 19:08:13.041987+00"]
            count: 1
          - table: *18
            row: ["104", "4", "1798744093"]
            count: 1
          - table: *7
            row: ["1", "0", "0", "2026-12-31 19:08:13.033914+00"]
            count: 1
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - *23
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:14.205172+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''598e6440cd924c38962caa7f9502e4ee''::uuid, ''2026-12-31 19:08:14.228320+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &31 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:14.205172+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744094.072682, length: 0.3142247200012207}
            changes:
            - table: *17
              row: ["7", "1", "1", ORD-100007, "598e6440-cd92-4c38-962c-aa7f9502e4ee", "2026-12-31 19:08:14.22832+00"]
              count: 1
            - table: *18
              row: ["107", "7", "1798744094"]
              count: 1
            - table: *7
              row: ["1", "0", "0", "2026-12-31 19:08:14.205172+00"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - *23
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:14.542846+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &32 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:14.542846+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2becea18455e4eb5a0e651f28d98bca6''::uuid, ''2026-12-31 19:08:14.588659+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - *33
          - *34
          - *35
          - [*36, 4]
          - [*37, 5]
          - [*38, 6]
          - [*39, 7]
          - [*40, 3]
          - *41
          - *42
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744094.4226758, length: 0.23991751670837402}
            changes:
            - table: *17
              row: ["8", "1", "1", ORD-100008, "2becea18-455e-4eb5-a0e6-51f28d98bca6", "2026-12-31 19:08:14.588659+00"]
              count: 1
            - table: *18
              row: ["108", "8", "1798744094"]
              count: 1
            - table: *7
              row: ["1", "0", "0", "2026-12-31 19:08:14.542846+00"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - *23
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:14.777511+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7ee3aa949a494ad28b94177bdac67e07''::uuid, ''2026-12-31 19:08:14.788765+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100009' WHERE "shop_order"."id" = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (9, 1798744094) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &43 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:14.777511+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744094.6823082, length: 1.4946191310882568}
            changes:
            - table: *17
              row: ["9", "1", "1", ORD-100009, "7ee3aa94-9a49-4ad2-8b94-177bdac67e07", "2026-12-31 19:08:14.788765+00"]
              count: 1
            - table: *18
              row: ["109", "9", "1798744094"]
              count: 1
            - table: *7
              row: ["1", "0", "0", "2026-12-31 19:08:14.777511+00"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:16.377141+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ba7300ab63424c52828af397fbfc7ab0''::uuid, ''2026-12-31 19:08:16.384890+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100010' WHERE "shop_order"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (10, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &50 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &44 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:16.377141+00'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: [*45, *46]
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744096.2209709, length: 0.22707819938659668}
            changes:
            - table: *17
              row: ["10", "1", "1", ORD-100010, ba7300ab-6342-4c52-828a-f397fbfc7ab0, "2026-12-31 19:08:16.38489+00"]
              count: 1
            - table: *18
              row: ["110", "10", "1798744096"]
              count: 1
            - table: *7
              row: ["1", "0", "0", "2026-12-31 19:08:16.377141+00"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps:
          - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &49 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:16.747868+00'"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:16.747868+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cad9a73e83df4aec8921596da5061c83''::uuid, ''2026-12-31 19:08:16.778953+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100011' WHERE "shop_order"."id" = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (11, 1798744096) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *49, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *50
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 0}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace:
          - [*51, 1]
          - [*52, 2]
          - [*53, 3]
          - [*54, 4]
          - [*55, 5]
          - [*56, 6]
          - [*57, 7]
          - [*58, 0]
          - *59
          - *60
          reached: 0
          exchanges: *61
          endings: *62
          logs: {}
          state:
            clock: {start: 1798744096.4780529, length: 0.38085103034973145}
            changes:
            - table: *17
              row: ["11", "1", "2", ORD-100011, cad9a73e-83df-4aec-8921-596da5061c83, "2026-12-31 19:08:16.778953+00"]
              count: 1
            - table: *18
              row: ["111", "11", "1798744096"]
              count: 1
            - table: *7
              row: ["1", "0", "0", "2026-12-31 19:08:16.747868+00"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &72 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *22
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:13.225982+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:13.225982+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''6bc78d5254f946768d3fd07c754d4481''::uuid, ''2026-12-31 19:08:13.234338+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:13.260445+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ef82376602bd495d83f8bf9cd194dbaf''::uuid, ''2026-12-31 19:08:13.267928+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798744093) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: &75 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &76
            - *33
            - [&79 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&80 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&81 {id: *67, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&82 {id: *68, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&83 {id: *69, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&84 {id: *70, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&85 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &77 [*46, *71]
            endings: &78 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744093.1358304, length: 0.14610886573791504}
              changes:
              - table: *17
                row: ["5", "1", "2", ORD-100005, "6bc78d52-54f9-4676-8d3f-d07c754d4481", "2026-12-31 19:08:13.234338+00"]
                count: 1
              - table: *17
                row: ["6", "1", "1", ORD-100006, ef823766-02bd-495d-83f8-bf9cd194dbaf, "2026-12-31 19:08:13.267928+00"]
                count: 1
              - table: *18
                row: ["105", "5", "1798744093"]
                count: 1
              - table: *18
                row: ["106", "6", "1798744093"]
                count: 1
              - table: *7
                row: ["1", "0", "0", "2026-12-31 19:08:13.260445+00"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *72
            fault: null
            steps:
            - *22
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:17.409987+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *74
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:17.409987+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''a491c767d72e45c1bbc404fc57b28f35''::uuid, ''2026-12-31 19:08:17.427364+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100012' WHERE "shop_order"."id" = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (12, 1798744097) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:17.472406+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6b83d143739f4ec0988ff6762032da6b''::uuid, ''2026-12-31 19:08:17.492131+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1798744097) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: *75
            trace: *76
            reached: 1
            exchanges: *77
            endings: *78
            logs: {}
            state:
              clock: {start: 1798744096.9223037, length: 0.6533536911010742}
              changes:
              - table: *17
                row: ["12", "1", "2", ORD-100012, a491c767-d72e-45c1-bbc4-04fc57b28f35, "2026-12-31 19:08:17.427364+00"]
                count: 1
              - table: *17
                row: ["13", "1", "1", ORD-100013, "6b83d143-739f-4ec0-988f-f6762032da6b", "2026-12-31 19:08:17.492131+00"]
                count: 1
              - table: *18
                row: ["112", "12", "1798744097"]
                count: 1
              - table: *18
                row: ["113", "13", "1798744097"]
                count: 1
              - table: *7
                row: ["1", "0", "0", "2026-12-31 19:08:17.472406+00"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*67], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *23
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:18.018112+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:18.018112+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''272de507006c47458e2ac513fa486458''::uuid, ''2026-12-31 19:08:18.254721+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1798744098) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:18.421573+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ed17e34a51db434d9c508f837848564a''::uuid, ''2026-12-31 19:08:18.472138+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1798744098) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 4}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *33
            - *34
            - [*79, 3]
            - [*80, 4]
            - [*81, 2]
            - [*82, 5]
            - [*83, 6]
            - [*84, 7]
            - [*85, 8]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *66, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *77
            endings: *78
            logs: {}
            state:
              clock: {start: 1798744097.7065275, length: 0.8148901462554932}
              changes:
              - table: *17
                row: ["14", "1", "1", ORD-100014, "272de507-006c-4745-8e2a-c513fa486458", "2026-12-31 19:08:18.254721+00"]
                count: 1
              - table: *17
                row: ["15", "1", "2", ORD-100015, ed17e34a-51db-434d-9c50-8f837848564a, "2026-12-31 19:08:18.472138+00"]
                count: 1
              - table: *18
                row: ["114", "14", "1798744098"]
                count: 1
              - table: *18
                row: ["115", "15", "1798744098"]
                count: 1
              - table: *7
                row: ["1", "0", "0", "2026-12-31 19:08:18.421573+00"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *86
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:22.15819+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &91 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:22.158190+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d2b18c0395aa4c7a969926e215ec2c81''::uuid, ''2026-12-31 19:08:22.173377+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100024' WHERE "shop_order"."id" = 24, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (24, 1798744102) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:22.235499+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''dad8c1cb3fc44c1583aa7856ff7e569f''::uuid, ''2026-12-31 19:08:22.264154+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1798744102) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *88
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *89
            - [&93 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&94 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *70, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&95 {id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&96 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&97 {id: *65, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&98 {id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&99 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &100 [*71, *46]
            endings: *78
            logs: {}
            state:
              clock: {start: 1798744101.7757146, length: 0.5713200569152832}
              changes:
              - table: *17
                row: ["24", "1", "1", ORD-100024, d2b18c03-95aa-4c7a-9699-26e215ec2c81, "2026-12-31 19:08:22.173377+00"]
                count: 1
              - table: *17
                row: ["25", "1", "2", ORD-100025, dad8c1cb-3fc4-4c15-83aa-7856ff7e569f, "2026-12-31 19:08:22.264154+00"]
                count: 1
              - table: *18
                row: ["124", "24", "1798744102"]
                count: 1
              - table: *18
                row: ["125", "25", "1798744102"]
                count: 1
              - table: *7
                row: ["1", "0", "0", "2026-12-31 19:08:22.235499+00"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*63], swaps_workers: false}
            fault: null
            steps:
            - *86
            - *90
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:22.652816+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *91
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:08:22.652816+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''1ee841172e5943cca7c2309cec5faf1c''::uuid, ''2026-12-31 19:08:22.879030+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100026' WHERE "shop_order"."id" = 26, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (26, 1798744102) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *88
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2026-12-31 19:08:23.020042+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''01c3c2179d0e4d228e0eabc45f705f5b''::uuid, ''2026-12-31 19:08:23.048333+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100027' WHERE "shop_order"."id" = 27, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (27, 1798744103) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *89
            - *92
            - [*93, 3]
            - [*94, 4]
            - [*95, 2]
            - [*96, 5]
            - [*97, 6]
            - [*98, 7]
            - [*99, 8]
            - [{id: *67, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *68, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *70, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *100
            endings: *78
            logs: {}
            state:
              clock: {start: 1798744102.4086094, length: 0.700279712677002}
              changes:
              - table: *17
                row: ["26", "1", "2", ORD-100026, "1ee84117-2e59-43cc-a7c2-309cec5faf1c", "2026-12-31 19:08:22.87903+00"]
                count: 1
              - table: *17
                row: ["27", "1", "1", ORD-100027, "01c3c217-9d0e-4d22-8e0e-abc45f705f5b", "2026-12-31 19:08:23.048333+00"]
                count: 1
              - table: *18
                row: ["126", "26", "1798744102"]
                count: 1
              - table: *18
                row: ["127", "27", "1798744103"]
                count: 1
              - table: *7
                row: ["1", "0", "0", "2026-12-31 19:08:23.020042+00"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*12, [&102 {file: dj.py, line: 212, function: for_update_stale, is_package: false}, &101 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*13, [&103 {file: dj.py, line: 213, function: for_update_stale, is_package: false}, *101]]]
          naming_table: [[157521163, *102], [2210251805, *103]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
