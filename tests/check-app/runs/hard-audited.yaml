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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &17 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:25:49.713531+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &6 {Sql: [[UPDATE "shop_product" SET "stock" = ("shop_product"."stock" - 1) WHERE ("shop_product"."id" = 1 AND "shop_product"."stock" > 0), []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''0a9311797e5545a59a377b6fb5c78048''::uuid, ''2026-12-29 22:25:56.969703+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1798583156) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:25:49.713531+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
        trace: &37
        - &62 [{id: &9 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: &20 {actor: A, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: &21 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: &22 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &66 [{id: &23 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&67 {id: &24 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&68 {id: &8 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &38 [&25 {slot: A, request: 'GET /audited?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &90 {slot: B, request: 'GET /audited?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583156.8854427, length: 0.17275714874267578}
          changes:
          - table: &12
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, "0a931179-7e55-45a5-9a37-7b6fb5c78048", "2026-12-29 22:25:56.969703+00"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1798583156"]
            count: 1
          - &14
            table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:25:49.713531+00"]
            count: 1
          - &15
            table: *4
            row: ["1", "1", "0", "2026-12-29 22:25:49.713531+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [18021, 21530, 27857, 29576, 33295, 33901, 34117, 35829, 36223, 37749, 39449, 40191, 40855, 40865, 41541, 42807, 42949, 43159, 43889, 44471, 45121, 46831]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &26 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''7a29982c6a7745e6a3e7b38796bcb62f''::uuid, ''2026-12-29 22:25:57.140003+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
        trace: &42
        - &56 [&49 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [&50 {id: &29 {actor: B, label: 122991467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &58 [&51 {id: &30 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &93 [&52 {id: &31 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &94 [&53 {id: &32 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&55 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &43 [&34 {slot: B, request: 'GET /audited?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &69 {slot: A, request: 'GET /audited?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &44 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798583157.074922, length: 0.1805274486541748}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, "7a29982c-6a77-45e6-a3e7-b38796bcb62f", "2026-12-29 22:25:57.140003+00"]
            count: 1
          - table: *13
            row: ["103", "3", "1798583157"]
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *17
        - *18
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f1818785b78849dcb110dcca7d9b2dba''::uuid, ''2026-12-29 22:25:57.384941+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: &80 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &81
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &82 [*25]
        endings: &83 {A: *11}
        logs: {}
        state:
          clock: {start: 1798583157.2778058, length: 0.13431072235107422}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, f1818785-b788-49dc-b110-dcca7d9b2dba, "2026-12-29 22:25:57.384941+00"]
            count: 1
          - table: *13
            row: ["104", "4", "1798583157"]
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
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *26
        - *27
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''977b7b6a4e9846e589153fd706cca740''::uuid, ''2026-12-29 22:25:57.495571+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: &45 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &46
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &47 [*34]
        endings: &48 {B: *11}
        logs: {}
        state:
          clock: {start: 1798583157.4359798, length: 0.0802314281463623}
          changes:
          - table: *12
            row: ["5", "1", "2", ORD-100005, "977b7b6a-4e98-46e5-8915-3fd706cca740", "2026-12-29 22:25:57.495571+00"]
            count: 1
          - table: *13
            row: ["105", "5", "1798583157"]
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
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *17
        - *18
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''13de48e0e12847a6898966d9b95136eb''::uuid, ''2026-12-29 22:25:57.594767+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798583157.5291426, length: 0.16077232360839844}
          changes:
          - table: *12
            row: ["6", "1", "1", ORD-100006, "13de48e0-e128-47a6-8989-66d9b95136eb", "2026-12-29 22:25:57.594767+00"]
            count: 1
          - table: *13
            row: ["106", "6", "1798583157"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''981a40badc454715a1300670c386e02b''::uuid, ''2026-12-29 22:25:57.973472+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583157.9002674, length: 0.15226006507873535}
            changes:
            - table: *12
              row: ["8", "1", "2", ORD-100008, "981a40ba-dc45-4715-a130-0670c386e02b", "2026-12-29 22:25:57.973472+00"]
              count: 1
            - table: *13
              row: ["108", "8", "1798583157"]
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
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''43a1a3b7baa043bc86f4bad24546f33d''::uuid, ''2026-12-29 22:25:58.180075+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100102' WHERE "shop_order"."id" = 102, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (102, 1798583158) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *45
          trace: *46
          reached: 0
          exchanges: *47
          endings: *48
          logs: {}
          state:
            clock: {start: 1798583158.0707777, length: 0.12899303436279297}
            changes:
            - table: *12
              row: ["102", "1", "2", ORD-100102, "43a1a3b7-baa0-43bc-86f4-bad24546f33d", "2026-12-29 22:25:58.180075+00"]
              count: 1
            - table: *13
              row: ["202", "102", "1798583158"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d3408ae353d544fa9aee6d9e6783a1c5''::uuid, ''2026-12-29 22:25:58.286225+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100103' WHERE "shop_order"."id" = 103, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (103, 1798583158) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583158.2159407, length: 0.21631288528442383}
            changes:
            - table: *12
              row: ["103", "1", "2", ORD-100103, d3408ae3-53d5-44fa-9aee-6d9e6783a1c5, "2026-12-29 22:25:58.286225+00"]
              count: 1
            - table: *13
              row: ["203", "103", "1798583158"]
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
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''2a09f44b767442e9b1665679540cea90''::uuid, ''2026-12-29 22:25:58.512963+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100104' WHERE "shop_order"."id" = 104, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (104, 1798583158) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *45
          trace: *46
          reached: 0
          exchanges: *47
          endings: *48
          logs: {}
          state:
            clock: {start: 1798583158.4525263, length: 0.08737444877624512}
            changes:
            - table: *12
              row: ["104", "1", "2", ORD-100104, "2a09f44b-7674-42e9-b166-5679540cea90", "2026-12-29 22:25:58.512963+00"]
              count: 1
            - table: *13
              row: ["204", "104", "1798583158"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''82a395fe207a4a7dae09063b65117415''::uuid, ''2026-12-29 22:25:58.683224+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100105' WHERE "shop_order"."id" = 105, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (105, 1798583158) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace:
          - [*49, 1]
          - [*50, 2]
          - [*51, 3]
          - &59 [*52, 4]
          - &60 [*53, 5]
          - &61 [*54, 6]
          - [*55, 0]
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583158.5560455, length: 0.16037869453430176}
            changes:
            - table: *12
              row: ["105", "1", "2", ORD-100105, "82a395fe-207a-4a7d-ae09-063b65117415", "2026-12-29 22:25:58.683224+00"]
              count: 1
            - table: *13
              row: ["205", "105", "1798583158"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''deeae740c6444a9aa00768d6883b624e''::uuid, ''2026-12-29 22:25:58.792220+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100106' WHERE "shop_order"."id" = 106, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (106, 1798583158) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583158.7257714, length: 1.3652210235595703}
            changes:
            - table: *12
              row: ["106", "1", "2", ORD-100106, deeae740-c644-4a9a-a007-68d6883b624e, "2026-12-29 22:25:58.79222+00"]
              count: 1
            - table: *13
              row: ["206", "106", "1798583158"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *26
          - *27
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''d65fa8ad4c5848c98deee9536c88b3ab''::uuid, ''2026-12-29 22:26:00.266694+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100107' WHERE "shop_order"."id" = 107, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (107, 1798583160) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
          trace:
          - *56
          - *57
          - *58
          - *59
          - *60
          - *61
          - [*55, 3]
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583160.1204383, length: 0.2106914520263672}
            changes:
            - table: *12
              row: ["107", "1", "2", ORD-100107, d65fa8ad-4c58-48c9-8dee-e9536c88b3ab, "2026-12-29 22:26:00.266694+00"]
              count: 1
            - table: *13
              row: ["207", "107", "1798583160"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''2fb3c5ba4b484304b32e5150580dccfd''::uuid, ''2026-12-29 22:26:00.521372+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100108' WHERE "shop_order"."id" = 108, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (108, 1798583160) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - *19
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Ended: B}]
          trace:
          - *62
          - *63
          - *64
          - *65
          - *66
          - [*67, 6]
          - [*68, 5]
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583160.365793, length: 0.31173062324523926}
            changes:
            - table: *12
              row: ["108", "1", "1", ORD-100108, "2fb3c5ba-4b48-4304-b32e-5150580dccfd", "2026-12-29 22:26:00.521372+00"]
              count: 1
            - table: *13
              row: ["208", "108", "1798583160"]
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
            plan: &70 {order: [A, B], pauses: [*20]}
            fault: null
            steps:
            - *17
            - &71 {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &84 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''49714d3dc18248ba898929a6d4817384''::uuid, ''2026-12-29 22:25:57.829812+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1798583157) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - &75 {slot: A, statement: &85 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('lost the race') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &76 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &77
            - *62
            - [&86 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&87 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&88 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: &98 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &78 [*69, *34]
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583157.7080183, length: 0.1808469295501709}
              changes:
              - {table: &79 {name: shop_audit, columns: [*3, {name: text, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_audit, is_view: false}, row: ["1", lost the race], count: 1}
              - table: *12
                row: ["7", "1", "2", ORD-100007, "49714d3d-c182-48ba-8989-29a6d4817384", "2026-12-29 22:25:57.829812+00"]
                count: 1
              - table: *13
                row: ["107", "7", "1798583157"]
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
          - plan: *70
            fault: null
            steps:
            - *17
            - *71
            - *72
            - *73
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ee925b49812c41ad8eea806216e1b3a7''::uuid, ''2026-12-29 22:26:01.074648+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100109' WHERE "shop_order"."id" = 109, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (109, 1798583161) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - *19
            - *75
            events: *76
            trace: *77
            reached: 1
            exchanges: *78
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583160.7130945, length: 0.6484873294830322}
              changes:
              - {table: *79, row: ["2", lost the race], count: 1}
              - table: *12
                row: ["109", "1", "2", ORD-100109, ee925b49-812c-41ad-8eea-806216e1b3a7, "2026-12-29 22:26:01.074648+00"]
                count: 1
              - table: *13
                row: ["209", "109", "1798583161"]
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
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps:
          - *17
          - *18
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''7fa9e68260794da1a8e7abbba735ad54''::uuid, ''2026-12-29 22:26:03.067455+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100111' WHERE "shop_order"."id" = 111, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (111, 1798583163) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *80
          trace: *81
          reached: 0
          exchanges: *82
          endings: *83
          logs: {}
          state:
            clock: {start: 1798583162.6499012, length: 0.548344612121582}
            changes:
            - table: *12
              row: ["111", "1", "1", ORD-100111, "7fa9e682-6079-4da1-a8e7-abbba735ad54", "2026-12-29 22:26:03.067455+00"]
              count: 1
            - table: *13
              row: ["211", "111", "1798583163"]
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
            plan: {order: [A, B], pauses: [*24]}
            fault: null
            steps:
            - *17
            - *18
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4dca556aee664df2a561cc14041f9591''::uuid, ''2026-12-29 22:26:01.831635+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100110' WHERE "shop_order"."id" = 110, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (110, 1798583161) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *72
            - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *84, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - {slot: B, statement: *85, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *62
            - *63
            - *64
            - *65
            - *66
            - [*86, 6]
            - [*87, 7]
            - [*88, 5]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: &89 {actor: B, label: 3085953471, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583161.4364245, length: 1.1271469593048096}
              changes:
              - {table: *79, row: ["3", lost the race], count: 1}
              - table: *12
                row: ["110", "1", "1", ORD-100110, "4dca556a-ee66-4df2-a561-cc14041f9591", "2026-12-29 22:26:01.831635+00"]
                count: 1
              - table: *13
                row: ["210", "110", "1798583161"]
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
            plan: {order: [B, A], pauses: [*29]}
            fault: null
            steps:
            - *26
            - {slot: B, statement: *6, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *84, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &91 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''09f50479d46446579f5ae57440e17090''::uuid, ''2026-12-29 22:26:04.023686+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100112' WHERE "shop_order"."id" = 112, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (112, 1798583164) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &92 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: *85, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *56
            - [&95 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&96 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&97 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *89, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*90, *25]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583163.322683, length: 0.863271951675415}
              changes:
              - {table: *79, row: ["4", lost the race], count: 1}
              - table: *12
                row: ["112", "1", "1", ORD-100112, "09f50479-d464-4657-9f5a-e57440e17090", "2026-12-29 22:26:04.023686+00"]
                count: 1
              - table: *13
                row: ["212", "112", "1798583164"]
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
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*33]}
            fault: null
            steps:
            - *26
            - *27
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''cab3aa181fbe41828e9062aba5a1b83c''::uuid, ''2026-12-29 22:26:04.687138+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100113' WHERE "shop_order"."id" = 113, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (113, 1798583164) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *91
            - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *84, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            - {slot: A, statement: *85, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *56
            - *57
            - *58
            - *93
            - *94
            - [*95, 6]
            - [*96, 7]
            - [*97, 5]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *98, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *43
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583164.2724106, length: 0.7682127952575684}
              changes:
              - {table: *79, row: ["5", lost the race], count: 1}
              - table: *12
                row: ["113", "1", "2", ORD-100113, cab3aa18-1fbe-4182-8e90-62aba5a1b83c, "2026-12-29 22:26:04.687138+00"]
                count: 1
              - table: *13
                row: ["213", "113", "1798583164"]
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
          number: 4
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
          traces: [[{actor: A, label: 122991467, occurrence: 0}, [&101 {file: dj.py, line: 133, function: decrement_if_in_stock, is_package: false}, {file: dj.py, line: 196, function: f_conditional, is_package: false}, {file: dj.py, line: 267, function: audited, is_package: false}, &99 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 157521163, occurrence: 0}, [&100 {file: dj.py, line: 125, function: in_stock, is_package: false}, {file: dj.py, line: 265, function: audited, is_package: false}, *99]]]
          naming_table: [[157521163, *100], [122991467, *101]]
        fix: Untried
  unchecked: []
  aborted: null
