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
    progress: {coverage: {run: [16, 22], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &116
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &28 {slot: A, statement: &9 {Redis: {name: SET, text: SET lock 1 NX EX 30, arguments: [!bytes 'lock', [49], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &2 {Sql: [['SELECT "shop_product"."id", "shop_product"."stock", "shop_product"."views", "shop_product"."updated" FROM "shop_product" WHERE "shop_product"."id" = 1 LIMIT 21', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2027-01-05 14:41:57.399828+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.135598+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a0b46fbb65a64313bafc0decd3331655''::uuid, ''2027-01-05 14:42:07.142670+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100002' WHERE "shop_order"."id" = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (2, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &10 {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 1", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', [49]], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &3 {Redis: {name: LPUSH, text: LPUSH signal 1, arguments: [!bytes 'signal', [49]], keys: [[LPUSH, !bytes 'signal']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &6 {Redis: {name: SET, text: SET lock 2 NX EX 30, arguments: [!bytes 'lock', [50], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.135598+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &8 {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 2", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', [50]], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &38
        - &42 [{id: &16 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &17 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [{id: &41 {actor: A, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &57 [{id: &44 {actor: A, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &58 [{id: &45 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &59 [{id: &46 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &70 [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &71 [{id: &19 {actor: A, label: 258379193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &20 {actor: A, label: 2017961798, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &11 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &12 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &14 {actor: B, label: 258379193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &15 {actor: B, label: 2017961798, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &39 [&47 {slot: A, request: 'GET /redis_blpop?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /redis_blpop?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &40 {A: &22 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &21 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1799160127.0550919, length: 0.24967288970947266}
          changes:
          - table: &23
              name: shop_order
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}, {name: created, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_order
              is_view: false
            row: ["2", "1", "1", ORD-100002, a0b46fbb-65a6-4313-bafc-0decd3331655, "2027-01-05 14:42:07.14267+00"]
            count: 1
          - table: &24
              name: shop_payment
              columns: [*4, {name: order_ref, is_key: false, data_type: "", is_generated: false}, {name: epoch, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_payment
              is_view: false
            row: ["102", "2", "1799160127"]
            count: 1
          - table: &5
              name: shop_product
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: updated, is_key: false, data_type: "", is_generated: false}]
              quoted: public.shop_product
              is_view: false
            row: ["1", "0", "0", "2027-01-05 14:42:07.135598+00"]
            count: 1
          - &25
            table: *5
            row: ["1", "1", "0", "2027-01-05 14:41:57.399828+00"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [13660, 18644, 23082, 28364, 33365, 33919, 34649, 35039, 35539, 36709, 37365, 39083, 39171, 41371, 42025, 42415, 42687, 42873, 43089, 43311, 44177, 45605]
          delay_queues: []
          has_unread_keys: false
      - plan: &78 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &79 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &80 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.428655+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''42da027c72bc4635b0e5a08b4d365f59''::uuid, ''2027-01-05 14:42:07.437222+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100003' WHERE "shop_order"."id" = 3, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (3, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &83 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &84 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.428655+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: A, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &88 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &89
        - &94 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &95 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &100 [{id: &92 {actor: B, label: 4162202473, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &101 [{id: &96 {actor: B, label: 3174931216, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &102 [{id: &97 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &103 [{id: &98 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &104 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - &105 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &90 [&134 {slot: B, request: 'GET /redis_blpop?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &133 {slot: A, request: 'GET /redis_blpop?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &91 {A: *21, B: *22}
        logs: {}
        state:
          clock: {start: 1799160127.337548, length: 0.22995376586914062}
          changes:
          - table: *23
            row: ["3", "1", "2", ORD-100003, "42da027c-72bc-4635-b0e5-a08b4d365f59", "2027-01-05 14:42:07.437222+00"]
            count: 1
          - table: *24
            row: ["103", "3", "1799160127"]
            count: 1
          - table: *5
            row: ["1", "0", "0", "2027-01-05 14:42:07.428655+00"]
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
        - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.617607+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a547ad59066a4963bd9c7724092179cc''::uuid, ''2027-01-05 14:42:07.625334+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100004' WHERE "shop_order"."id" = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (4, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        - *33
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.617607+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1799160127.5766718, length: 0.13239407539367676}
          changes:
          - table: *23
            row: ["4", "1", "1", ORD-100004, a547ad59-066a-4963-bd9c-7724092179cc, "2027-01-05 14:42:07.625334+00"]
            count: 1
          - table: *24
            row: ["104", "4", "1799160127"]
            count: 1
          - table: *5
            row: ["1", "0", "0", "2027-01-05 14:42:07.617607+00"]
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
            plan: &162 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:07.825737+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: &93 {Redis: {name: BLPOP, text: BLPOP signal 3, arguments: [!bytes 'signal', [51]], keys: [[BLPOP, !bytes 'signal']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: signal 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''d119819aca0449b2b9ac62be84a509f6''::uuid, ''2027-01-05 14:42:07.902039+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100005' WHERE "shop_order"."id" = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (5, 1799160127) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:07.825737+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - &55 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *42
            - *43
            - &109 [&60 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &164 [&61 {id: &108 {actor: B, label: 1045824581, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &165 [&73 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &74 [&174 {id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &75 [&175 {id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &76 [&176 {id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &77 [&62 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &63 [&132 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &64 [&72 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &65 [{id: &110 {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &66 [&168 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &67 [&150 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &68 [&151 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &69 [&152 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160127.7547822, length: 0.2943136692047119}
              changes:
              - table: *23
                row: ["5", "1", "1", ORD-100005, d119819a-ca04-49b2-b9ac-62be84a509f6, "2027-01-05 14:42:07.902039+00"]
                count: 1
              - table: *24
                row: ["105", "5", "1799160127"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:07.825737+00"]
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
          count: 2
      - &117
        Reference:
          plan: &48 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *28
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:08.341192+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4160c893e12d4cc1ba87643b4792865b''::uuid, ''2027-01-05 14:42:08.346461+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100007' WHERE "shop_order"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (7, 1799160128) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
          trace: &50
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *46, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 7]
          - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 8]
          reached: 0
          exchanges: &51 [*47]
          endings: &52 {A: *22}
          logs: {}
          state:
            clock: {start: 1799160128.2604923, length: 0.1061255931854248}
            changes:
            - table: *23
              row: ["7", "1", "1", ORD-100007, "4160c893-e12d-4cc1-ba87-643b4792865b", "2027-01-05 14:42:08.346461+00"]
              count: 1
            - table: *24
              row: ["107", "7", "1799160128"]
              count: 1
            - table: *5
              row: ["1", "0", "0", "2027-01-05 14:42:08.341192+00"]
              count: 1
            - *25
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - &118
        Reference:
          plan: *48
          fault: null
          steps:
          - *28
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:08.420989+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''f8c4354c44dc4cc98be35fe0993e0606''::uuid, ''2027-01-05 14:42:08.426925+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100008' WHERE "shop_order"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (8, 1799160128) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1799160128.3786068, length: 0.06782054901123047}
            changes:
            - table: *23
              row: ["8", "1", "1", ORD-100008, f8c4354c-44dc-4cc9-8be3-5fe0993e0606, "2027-01-05 14:42:08.426925+00"]
              count: 1
            - table: *24
              row: ["108", "8", "1799160128"]
              count: 1
            - table: *5
              row: ["1", "0", "0", "2027-01-05 14:42:08.420989+00"]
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
            plan: &145 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:08.096536+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ac9477d53d74498b8e33e30d9846bb93''::uuid, ''2027-01-05 14:42:08.101539+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100006' WHERE "shop_order"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (6, 1799160128) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *53
            - *54
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:08.096536+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *55
            events: &155 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 8}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace: &156
            - *42
            - *43
            - *56
            - *57
            - *58
            - *59
            - &147 [*60, 7]
            - [*61, 8]
            - &149 [*62, 6]
            - *63
            - *64
            - *65
            - *66
            - *67
            - *68
            - *69
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160128.0651424, length: 0.18021774291992188}
              changes:
              - table: *23
                row: ["6", "1", "1", ORD-100006, ac9477d5-3d74-498b-8e33-e30d9846bb93, "2027-01-05 14:42:08.101539+00"]
                count: 1
              - table: *24
                row: ["106", "6", "1799160128"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:08.096536+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - &119
        Reference:
          plan: *27
          fault: null
          steps:
          - *28
          - *29
          - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:09.220849+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''6d477e25224e43eca6303646c85cde40''::uuid, ''2027-01-05 14:42:09.230004+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100013' WHERE "shop_order"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (13, 1799160129) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - *32
          - *33
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:09.220849+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1799160129.1814613, length: 0.10455489158630371}
            changes:
            - table: *23
              row: ["13", "1", "1", ORD-100013, "6d477e25-224e-43ec-a630-3646c85cde40", "2027-01-05 14:42:09.230004+00"]
              count: 1
            - table: *24
              row: ["113", "13", "1799160129"]
              count: 1
            - table: *5
              row: ["1", "0", "0", "2027-01-05 14:42:09.220849+00"]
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
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:09.336390+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a5324aa10fa441238a13d69ee8a24ad2''::uuid, ''2027-01-05 14:42:09.341977+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100014' WHERE "shop_order"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (14, 1799160129) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - &125 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:09.33639+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *55
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 8}, {Ended: A}]
            trace:
            - *42
            - *43
            - *56
            - *57
            - *58
            - *59
            - *70
            - *71
            - [*60, 9]
            - [&127 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&128 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&129 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&130 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [*72, 8]
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160129.3012638, length: 0.09436368942260742}
              changes:
              - table: *23
                row: ["14", "1", "1", ORD-100014, a5324aa1-0fa4-4123-8a13-d69ee8a24ad2, "2027-01-05 14:42:09.341977+00"]
                count: 1
              - table: *24
                row: ["114", "14", "1799160129"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:09.33639+00"]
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
      - Schedule:
          run:
            plan: &122 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - *53
            - *54
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:09.494321+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''ee056af56e9345e5ac16926189fa2631''::uuid, ''2027-01-05 14:42:09.512180+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100015' WHERE "shop_order"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (15, 1799160129) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:09.494321+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *55
            events: &123 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 3}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace: &124
            - *42
            - &126 [*60, 2]
            - [*61, 3]
            - &131 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*73, 4]
            - *74
            - *75
            - *76
            - *77
            - *63
            - *64
            - *65
            - *66
            - *67
            - *68
            - *69
            reached: 1
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160129.4077127, length: 0.19922399520874023}
              changes:
              - table: *23
                row: ["15", "1", "1", ORD-100015, ee056af5-6e93-45e5-ac16-926189fa2631, "2027-01-05 14:42:09.51218+00"]
                count: 1
              - table: *24
                row: ["115", "15", "1799160129"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:09.494321+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - &120
        Reference:
          plan: *78
          fault: null
          steps:
          - *79
          - *80
          - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:09.858087+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''8f3beb229e2547a796a37115bc157497''::uuid, ''2027-01-05 14:42:09.866142+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100017' WHERE "shop_order"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (17, 1799160129) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *81
          - *82
          - *83
          - *84
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:09.858087+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *85
          - *86
          - *87
          events: *88
          trace: *89
          reached: 0
          exchanges: *90
          endings: *91
          logs: {}
          state:
            clock: {start: 1799160129.821264, length: 0.10900545120239258}
            changes:
            - table: *23
              row: ["17", "1", "2", ORD-100017, "8f3beb22-9e25-47a7-96a3-7115bc157497", "2027-01-05 14:42:09.866142+00"]
              count: 1
            - table: *24
              row: ["117", "17", "1799160129"]
              count: 1
            - table: *5
              row: ["1", "0", "0", "2027-01-05 14:42:09.858087+00"]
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
            plan: {order: [B, A], pauses: [*92], swaps_workers: false}
            fault: null
            steps:
            - *79
            - *80
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:09.642929+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &112 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &113 {slot: A, statement: *93, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: signal 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''ff7eb00396654e3599ed7658b2c3e480''::uuid, ''2027-01-05 14:42:09.684856+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100016' WHERE "shop_order"."id" = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (16, 1799160129) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *82
            - *83
            - *84
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:09.642929+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *86
            - &99 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *94
            - *95
            - &114 [&106 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: &111 {actor: A, label: 1045824581, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *92, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *96, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *97, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *98, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&107 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: &115 {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *90
            endings: *91
            logs: {}
            state:
              clock: {start: 1799160129.617274, length: 0.19052958488464355}
              changes:
              - table: *23
                row: ["16", "1", "2", ORD-100016, ff7eb003-9665-4e35-99ed-7658b2c3e480, "2027-01-05 14:42:09.684856+00"]
                count: 1
              - table: *24
                row: ["116", "16", "1799160129"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:09.642929+00"]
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
          count: 7
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *79
            - *80
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:10.972478+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''9c0d14fad2c24868aceb67bb1c111b89''::uuid, ''2027-01-05 14:42:10.980548+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100023' WHERE "shop_order"."id" = 23, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (23, 1799160130) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *82
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *84
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:10.972478+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *86
            - *99
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 8}, {Ended: B}]
            trace:
            - *94
            - *95
            - *100
            - *101
            - *102
            - *103
            - *104
            - *105
            - [*106, 9]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [*107, 8]
            reached: 1
            exchanges: *90
            endings: *91
            logs: {}
            state:
              clock: {start: 1799160130.9278402, length: 0.13432598114013672}
              changes:
              - table: *23
                row: ["23", "1", "2", ORD-100023, "9c0d14fa-d2c2-4868-aceb-67bb1c111b89", "2027-01-05 14:42:10.980548+00"]
                count: 1
              - table: *24
                row: ["123", "23", "1799160130"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:10.972478+00"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*41, *108], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:11.344668+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''301a2e2f7276411aba6dcf9020b20ee2''::uuid, ''2027-01-05 14:42:11.378132+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100025' WHERE "shop_order"."id" = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (25, 1799160131) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:11.344668+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *55
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 4}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *42
            - *43
            - *109
            - [{id: *41, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *44, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *45, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *46, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&138 {id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - &139 [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *108, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *110, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [&140 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [&141 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            - [&142 {id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 14]
            - [&143 {id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            reached: 2
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1799160131.3093414, length: 0.12177324295043945}
              changes:
              - table: *23
                row: ["25", "1", "1", ORD-100025, "301a2e2f-7276-411a-ba6d-cf9020b20ee2", "2027-01-05 14:42:11.378132+00"]
                count: 1
              - table: *24
                row: ["125", "25", "1799160131"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:11.344668+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 17
          replays: []
          controls: []
          has_late_job: false
          count: 7
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*92, *111], swaps_workers: false}
            fault: null
            steps:
            - *79
            - *80
            - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:12.910888+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *112
            - *113
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''b5083530be18403c929bc8ef69d866c8''::uuid, ''2027-01-05 14:42:12.942339+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100036' WHERE "shop_order"."id" = 36, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (36, 1799160132) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *82
            - *83
            - *84
            - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:12.910888+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *86
            - *99
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *94
            - *95
            - *114
            - [{id: *92, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *96, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *97, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *98, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 10]
            - [{id: *111, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *115, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 13]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 14]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 15]
            reached: 2
            exchanges: *90
            endings: *91
            logs: {}
            state:
              clock: {start: 1799160132.868754, length: 0.13162684440612793}
              changes:
              - table: *23
                row: ["36", "1", "2", ORD-100036, b5083530-be18-403c-929b-c8ef69d866c8, "2027-01-05 14:42:12.942339+00"]
                count: 1
              - table: *24
                row: ["136", "36", "1799160132"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:12.910888+00"]
                count: 1
              - *25
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 28
          replays: []
          controls: []
          has_late_job: false
          count: 7
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *116
        order_varies: false
        entries:
        - *117
        - *118
        - *119
        - *120
        - Reference:
            plan: *27
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.583078+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''b953c4202b904be1ba4cd41a3b53538d''::uuid, ''2027-01-05 14:42:15.588941+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100054' WHERE "shop_order"."id" = 54, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (54, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            - *33
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:15.583078+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1799160135.538077, length: 0.11861157417297363}
              changes:
              - table: *23
                row: ["54", "1", "1", ORD-100054, b953c420-2b90-4be1-ba4c-d41a3b53538d, "2027-01-05 14:42:15.588941+00"]
                count: 1
              - table: *24
                row: ["154", "54", "1799160135"]
                count: 1
              - table: *5
                row: ["1", "0", "0", "2027-01-05 14:42:15.583078+00"]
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
          - trial: {plan: *27, conditions: &121 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:14.700466+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a8c1bbeeed7b4bb2a7fc5d19d212e65f''::uuid, ''2027-01-05 14:42:14.708908+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100048' WHERE "shop_order"."id" = 48, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (48, 1799160134) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:14.700466+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1799160134.6703618, length: 0.09664559364318848}
                  changes:
                  - table: *23
                    row: ["48", "1", "1", ORD-100048, a8c1bbee-ed7b-4bb2-a7fc-5d19d212e65f, "2027-01-05 14:42:14.708908+00"]
                    count: 1
                  - table: *24
                    row: ["148", "48", "1799160134"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:14.700466+00"]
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
                  conditions: *121
                  states: [[[Absent], [{Expiring: 29999}]], &153 [[{Expiring: 29989}], [{Expiring: 29988}]], [[{Expiring: 29986}], [{Expiring: 29983}]], [[{Expiring: 29974}], [{Expiring: 29973}]], [[{Expiring: 29971}], [{Expiring: 29971}]], [[{Expiring: 29969}], [{Expiring: 29968}]], [[{Expiring: 29967}], [{Expiring: 29967}]], [[{Expiring: 29966}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29990}], [{Expiring: 29989}]], [[{Expiring: 29988}], [{Expiring: 29988}]], [[{Expiring: 29987}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *122, conditions: *121, is_replay: false}
            run:
              Ok:
                plan: *122
                fault: null
                steps:
                - *28
                - *29
                - *53
                - *54
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:14.852205+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''019c79282bf84a4bb3fae1d195aa7c34''::uuid, ''2027-01-05 14:42:14.879255+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100049' WHERE "shop_order"."id" = 49, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (49, 1799160134) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:14.852205+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *55
                events: *123
                trace: *124
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160134.7770734, length: 0.22751140594482422}
                  changes:
                  - table: *23
                    row: ["49", "1", "1", ORD-100049, "019c7928-2bf8-4a4b-b3fa-e1d195aa7c34", "2027-01-05 14:42:14.879255+00"]
                    count: 1
                  - table: *24
                    row: ["149", "49", "1799160134"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:14.852205+00"]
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
                  conditions: *121
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29967}], [{Expiring: 29966}]]
                  - [[{Expiring: 29966}], [{Expiring: 29965}]]
                  - [[{Expiring: 29955}], [{Expiring: 29950}]]
                  - [[{Expiring: 29939}], [{Expiring: 29924}]]
                  - [[{Expiring: 29913}], [{Expiring: 29907}]]
                  - [[{Expiring: 29897}], [{Expiring: 29892}]]
                  - [[{Expiring: 29883}], [{Expiring: 29877}]]
                  - [[{Expiring: 29868}], [{Expiring: 29862}]]
                  - [[{Expiring: 29853}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29984}], [{Expiring: 29981}]]
                  - [[{Expiring: 29979}], [{Expiring: 29979}]]
                  - [[{Expiring: 29977}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *122, conditions: &135 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *122
                fault: null
                steps:
                - *28
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:15.135659+00'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *33
                - &146 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.135659+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''64e8540ec3f846dca459c477f7850b0f''::uuid, ''2027-01-05 14:42:15.143264+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100050' WHERE "shop_order"."id" = 50, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (50, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *55
                - *30
                - &137 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *125
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
                trace:
                - *42
                - *126
                - [*127, 3]
                - [&148 {id: *92, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *96, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *97, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *98, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [*128, 8]
                - [*129, 9]
                - [*130, 10]
                - *131
                - [*62, 11]
                - [*132, 12]
                - [*72, 13]
                reached: 1
                exchanges: [*133, *134]
                endings: *91
                logs: {}
                state:
                  clock: {start: 1799160135.0155716, length: 0.16911101341247559}
                  changes:
                  - table: *23
                    row: ["50", "1", "2", ORD-100050, "64e8540e-c3f8-46dc-a459-c477f7850b0f", "2027-01-05 14:42:15.143264+00"]
                    count: 1
                  - table: *24
                    row: ["150", "50", "1799160135"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:15.135659+00"]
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
                  conditions: *135
                  states: [[[Absent], [{Expiring: 29997}]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29979}], [{Expiring: 29977}]], [[{Expiring: 29976}], [{Expiring: 29970}]], &144 [[{Expiring: 29968}], [{Expiring: 29966}]], [[{Expiring: 29965}], [{Expiring: 29964}]], [[{Expiring: 29963}], [{Expiring: 29962}]], [[{Expiring: 29962}], [{Expiring: 29960}]], [[{Expiring: 29959}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &136 {order: [A, B], pauses: [*19, *12], swaps_workers: false}, conditions: *135, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.248653+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3bb5f8ae18bc4052b194436b4974331b''::uuid, ''2027-01-05 14:42:15.256123+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100051' WHERE "shop_order"."id" = 51, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (51, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *137
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:15.248653+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *34
                - *35
                - *36
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: A}, {Answered: 8}, {Paused: 9}, {Answered: 7}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *42
                - *43
                - *56
                - *57
                - *58
                - *59
                - *70
                - [*60, 8]
                - [*138, 7]
                - *139
                - [*140, 9]
                - [*141, 11]
                - [*142, 12]
                - [*143, 13]
                reached: 2
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160135.192061, length: 0.15424656867980957}
                  changes:
                  - table: *23
                    row: ["51", "1", "1", ORD-100051, "3bb5f8ae-18bc-4052-b194-436b4974331b", "2027-01-05 14:42:15.256123+00"]
                    count: 1
                  - table: *24
                    row: ["151", "51", "1799160135"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:15.248653+00"]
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
                  conditions: *135
                  states:
                  - [[Absent], [{Expiring: 29999}]]
                  - [[{Expiring: 29981}], [{Expiring: 29979}]]
                  - [[{Expiring: 29975}], [{Expiring: 29970}]]
                  - *144
                  - [[{Expiring: 29964}], [{Expiring: 29962}]]
                  - [[{Expiring: 29960}], [{Expiring: 29959}]]
                  - &154 [[{Expiring: 29958}], [{Expiring: 29957}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29982}], [{Expiring: 29981}]]
                  - &161 [[{Expiring: 29980}], [{Expiring: 29979}]]
                  - [[{Expiring: 29972}], [{Expiring: 29969}]]
                  - [[{Expiring: 29968}], [{Expiring: 29967}]]
                  - [[{Expiring: 29966}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *145, conditions: *135, is_replay: false}
            run:
              Ok:
                plan: *145
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.406063+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e257b9b711804d8db5ce86d1b135be22''::uuid, ''2027-01-05 14:42:15.413097+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100052' WHERE "shop_order"."id" = 52, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (52, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *33
                - *146
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.463543+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *137
                - *32
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''02a093e617b941fe9ccebf1f6525c588''::uuid, ''2027-01-05 14:42:15.499703+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100053' WHERE "shop_order"."id" = 53, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (53, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: &157 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace: &158
                - *42
                - *43
                - *56
                - *57
                - *58
                - *59
                - *147
                - [*127, 8]
                - [*148, 9]
                - *149
                - [&166 {id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [&167 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: *96, position: 1, pauses_before: 1, is_uncontended: true}, 12]
                - [{id: *97, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                - [{id: *98, position: 1, pauses_before: 1, is_uncontended: true}, 14]
                - &169 [*150, 15]
                - &170 [*151, 16]
                - &171 [*152, 17]
                reached: 1
                exchanges: &159 [*47, *134]
                endings: &160 {A: *22, B: *22}
                logs: {}
                state:
                  clock: {start: 1799160135.3589296, length: 0.15878725051879883}
                  changes:
                  - table: *23
                    row: ["52", "1", "1", ORD-100052, e257b9b7-1180-4d8d-b5ce-86d1b135be22, "2027-01-05 14:42:15.413097+00"]
                    count: 1
                  - table: *23
                    row: ["53", "1", "2", ORD-100053, "02a093e6-17b9-41fe-9cce-bf1f6525c588", "2027-01-05 14:42:15.499703+00"]
                    count: 1
                  - table: *24
                    row: ["152", "52", "1799160135"]
                    count: 1
                  - table: *24
                    row: ["153", "53", "1799160135"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:15.463543+00"]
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
                  conditions: *135
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29986}], [{Expiring: 29984}]]
                  - [[{Expiring: 29982}], [{Expiring: 29977}]]
                  - &183 [[{Expiring: 29975}], [{Expiring: 29973}]]
                  - [[{Expiring: 29972}], [{Expiring: 29971}]]
                  - [[{Expiring: 29969}], [{Expiring: 29969}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - *153
                  - [[{Expiring: 29984}], [{Expiring: 29976}]]
                  - [[{Expiring: 29965}], [{Expiring: 29960}]]
                  - *154
                  - [[{Expiring: 29956}], [{Expiring: 29956}]]
                  - [[{Expiring: 29949}], [{Expiring: 29947}]]
                  - [[{Expiring: 29945}], [{Expiring: 29944}]]
                  - [[{Expiring: 29943}], [{Expiring: 29942}]]
                  - [[{Expiring: 29941}], [{Expiring: 29941}]]
                  - [[{Expiring: 29940}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *145, conditions: *121, is_replay: false}
            run:
              Ok:
                plan: *145
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.705288+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''4a7cb9117651478899a9a3bb4f57d958''::uuid, ''2027-01-05 14:42:15.711966+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100055' WHERE "shop_order"."id" = 55, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (55, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *53
                - *54
                - *31
                - *32
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:15.705288+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *55
                events: *155
                trace: *156
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160135.6757703, length: 0.13244390487670898}
                  changes:
                  - table: *23
                    row: ["55", "1", "1", ORD-100055, "4a7cb911-7651-4788-99a9-a3bb4f57d958", "2027-01-05 14:42:15.711966+00"]
                    count: 1
                  - table: *24
                    row: ["155", "55", "1799160135"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:15.705288+00"]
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
                  conditions: *121
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - *153
                  - [[{Expiring: 29985}], [{Expiring: 29981}]]
                  - [[{Expiring: 29979}], [{Expiring: 29978}]]
                  - [[{Expiring: 29977}], [{Expiring: 29976}]]
                  - [[{Expiring: 29976}], [{Expiring: 29975}]]
                  - [[{Expiring: 29959}], [{Expiring: 29959}]]
                  - [[{Expiring: 29958}], [{Expiring: 29958}]]
                  - [[{Expiring: 29948}], [{Expiring: 29944}]]
                  - [[{Expiring: 29936}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 30000}]]
                  - &173 [[{Expiring: 29987}], [{Expiring: 29986}]]
                  - [[{Expiring: 29985}], [{Expiring: 29984}]]
                  - [[{Expiring: 29983}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *145, conditions: *135, is_replay: true}
            run:
              Ok:
                plan: *145
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.857412+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''e8ea245a95ea4b3290eced99df45fa0a''::uuid, ''2027-01-05 14:42:15.862866+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100056' WHERE "shop_order"."id" = 56, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (56, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *33
                - *146
                - {slot: B, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:15.919011+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *137
                - *32
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 2, NULL, ''fec7ba7375aa45da8e4cbf8aaa4aa79b''::uuid, ''2027-01-05 14:42:15.950263+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100057' WHERE "shop_order"."id" = 57, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (57, 1799160135) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: *157
                trace: *158
                reached: 1
                exchanges: *159
                endings: *160
                logs: {}
                state:
                  clock: {start: 1799160135.8238492, length: 0.14392304420471191}
                  changes:
                  - table: *23
                    row: ["56", "1", "1", ORD-100056, e8ea245a-95ea-4b32-90ec-ed99df45fa0a, "2027-01-05 14:42:15.862866+00"]
                    count: 1
                  - table: *23
                    row: ["57", "1", "2", ORD-100057, fec7ba73-75aa-45da-8e4c-bf8aaa4aa79b, "2027-01-05 14:42:15.950263+00"]
                    count: 1
                  - table: *24
                    row: ["156", "56", "1799160135"]
                    count: 1
                  - table: *24
                    row: ["157", "57", "1799160135"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:15.919011+00"]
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
                  conditions: *135
                  states:
                  - [[Absent], [{Expiring: 30000}]]
                  - *153
                  - [[{Expiring: 29985}], [{Expiring: 29982}]]
                  - *161
                  - [[{Expiring: 29977}], [{Expiring: 29977}]]
                  - [[{Expiring: 29975}], [{Expiring: 29974}]]
                  - [[Absent], [{Expiring: 30000}]]
                  - [[{Expiring: 29974}], [{Expiring: 29971}]]
                  - [[{Expiring: 29966}], [{Expiring: 29963}]]
                  - [[{Expiring: 29952}], [{Expiring: 29948}]]
                  - [[{Expiring: 29946}], [{Expiring: 29946}]]
                  - [[{Expiring: 29945}], [{Expiring: 29945}]]
                  - [[{Expiring: 29937}], [{Expiring: 29935}]]
                  - [[{Expiring: 29934}], [{Expiring: 29933}]]
                  - [[{Expiring: 29931}], [{Expiring: 29930}]]
                  - [[{Expiring: 29930}], [{Expiring: 29929}]]
                  - [[{Expiring: 29928}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: true
          - trial: {plan: *162, conditions: &172 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *162
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:16.032109+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *53
                - &163 {slot: B, statement: *93, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *53
                - *163
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''3fd3185d6af043c48d277ffee3495e40''::uuid, ''2027-01-05 14:42:22.087014+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100058' WHERE "shop_order"."id" = 58, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (58, 1799160142) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                - *33
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2027-01-05 14:42:16.032109+00'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - *36
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Stalled: B}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *42
                - *43
                - *109
                - *164
                - [{id: *110, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: {actor: B, label: 1045824581, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *165
                - [{id: *44, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *45, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *46, position: 0, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [*166, 11]
                - [*167, 12]
                - [{id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                - [*168, 14]
                - *169
                - *170
                - *171
                reached: 1
                exchanges: *39
                endings: *40
                logs: {}
                state:
                  clock: {start: 1799160135.9992824, length: 6.156554937362671}
                  changes:
                  - table: *23
                    row: ["58", "1", "1", ORD-100058, "3fd3185d-6af0-43c4-8d27-7ffee3495e40", "2027-01-05 14:42:22.087014+00"]
                    count: 1
                  - table: *24
                    row: ["158", "58", "1799160142"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:16.032109+00"]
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
                  conditions: *172
                  states:
                  - [[Absent], [{Expiring: 29999}]]
                  - [[{Expiring: 29987}], [{Expiring: 29985}]]
                  - [[{Expiring: 29951}], [{Expiring: 29950}]]
                  - [[{Expiring: 29949}], [{Expiring: 29949}]]
                  - [[{Expiring: 26928}], [{Expiring: 26927}]]
                  - [[{Expiring: 26925}], [{Expiring: 26925}]]
                  - [[{Expiring: 23941}], [{Expiring: 23934}]]
                  - [[{Expiring: 23923}], [{Expiring: 23917}]]
                  - [[{Expiring: 23913}], [{Expiring: 23912}]]
                  - [[{Expiring: 23909}], [{Expiring: 23905}]]
                  - [[{Expiring: 23904}], [{Expiring: 23902}]]
                  - [[{Expiring: 23900}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 29999}]]
                  - *173
                  - [[{Expiring: 29984}], [{Expiring: 29984}]]
                  - [[{Expiring: 29983}], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *162, conditions: &177 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *162
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:22.223313+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''a8a19832841541e39e191287edb6882a''::uuid, ''2027-01-05 14:42:22.286581+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100059' WHERE "shop_order"."id" = 59, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (59, 1799160142) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                events: &178 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace: &179
                - *42
                - *43
                - *109
                - *165
                - [*174, 4]
                - [*175, 5]
                - [*176, 6]
                - [*62, 7]
                - [*132, 8]
                - [*72, 9]
                reached: 1
                exchanges: &180 [*47, {slot: B, request: 'GET /redis_blpop?buyer=2', status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\n<!doctype html>\n<html lang=\"en\">\n<head>\n  <title>Server Error (500)</title>\n</head>\n<body>\n  <h1>Server Error (500)</h1><p></p>\n</body>\n</html>\n"}]
                endings: &181 {A: *22, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "Internal Server Error: /redis_blpop\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 324, in redis_blpop\n    while not client.set(\"lock\", buyer, nx=True, ex=30):\n              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n[05/Jan/2027 14:42:22] \"GET /redis_blpop?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1799160142.1742544, length: 0.2910478115081787}
                  changes:
                  - table: *23
                    row: ["59", "1", "1", ORD-100059, a8a19832-8415-41e3-9e19-1287edb6882a, "2027-01-05 14:42:22.286581+00"]
                    count: 1
                  - table: *24
                    row: ["159", "59", "1799160142"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:22.223313+00"]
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
                  conditions: *177
                  states: [[[Absent], [{Expiring: 30000}]], [[{Expiring: 29988}], [{Expiring: 29986}]], [[{Expiring: 29951}], [{Expiring: 29951}]], [[{Expiring: 29927}], [{Expiring: 29923}]], [[{Expiring: 29920}], [{Expiring: 29918}]], [[{Expiring: 29915}], [{Expiring: 29915}]], [[{Expiring: 29913}], [{Expiring: 29912}]], [[{Expiring: 29909}], [{Expiring: 29908}]], [[{Expiring: 29907}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *162, conditions: &182 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *162
                fault: null
                steps:
                - *28
                - *29
                - {slot: A, statement: {Sql: [['UPDATE "shop_product" SET "stock" = 0, "views" = 0, "updated" = ''2027-01-05 14:42:22.540463+00:00''::timestamptz WHERE "shop_product"."id" = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_order" ("product_id", "buyer", "number", "token", "created") VALUES (1, 1, NULL, ''004c6f87207c4f418de84ad0b8385cbe''::uuid, ''2027-01-05 14:42:22.593642+00:00''::timestamptz) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[UPDATE "shop_order" SET "number" = 'ORD-100060' WHERE "shop_order"."id" = 60, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [['INSERT INTO "shop_payment" ("order_ref", "epoch") VALUES (60, 1799160142) RETURNING "shop_payment"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                events: *178
                trace: *179
                reached: 1
                exchanges: *180
                endings: *181
                logs:
                  B: "Internal Server Error: /redis_blpop\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/exception.py\", line 55, in inner\n    response = get_response(request)\n               ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/handlers/base.py\", line 197, in _get_response\n    response = wrapped_callback(request, *callback_args, **callback_kwargs)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 389, in purchase\n    succeeded = VARIANTS[name](int(request.GET[\"buyer\"]))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/dj.py\", line 324, in redis_blpop\n    while not client.set(\"lock\", buyer, nx=True, ex=30):\n              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n[05/Jan/2027 14:42:22] \"GET /redis_blpop?buyer=2 HTTP/1.1\" 500 145\n"
                state:
                  clock: {start: 1799160142.4838097, length: 0.2952890396118164}
                  changes:
                  - table: *23
                    row: ["60", "1", "1", ORD-100060, "004c6f87-207c-4f41-8de8-4ad0b8385cbe", "2027-01-05 14:42:22.593642+00"]
                    count: 1
                  - table: *24
                    row: ["160", "60", "1799160142"]
                    count: 1
                  - table: *5
                    row: ["1", "0", "0", "2027-01-05 14:42:22.540463+00"]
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
                  conditions: *182
                  states: [[[Absent], [{Expiring: 30000}]], *183, [[{Expiring: 29939}], [{Expiring: 29938}]], [[{Expiring: 29927}], [{Expiring: 29920}]], [[{Expiring: 29912}], [{Expiring: 29909}]], [[{Expiring: 29906}], [{Expiring: 29904}]], [[{Expiring: 29902}], [{Expiring: 29900}]], [[{Expiring: 29899}], [{Expiring: 29898}]], [[{Expiring: 29897}], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*16, [{file: dj.py, line: 324, function: redis_blpop, is_package: false}, &184 {file: dj.py, line: 389, function: purchase, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*17, [&186 {file: dj.py, line: 165, function: save, is_package: false}, &185 {file: dj.py, line: 327, function: redis_blpop, is_package: false}, *184]], [*41, [&187 {file: dj.py, line: 169, function: save, is_package: false}, *185, *184]]]
            naming_table: [[157521163, *186], [4162202473, *187]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
