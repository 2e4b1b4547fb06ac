Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, orders, products, redemptions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {bookings: ["1:id"], orders: ["1:id"], products: ["1:id"], redemptions: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: A, statement: &2 {Sql: [['SELECT "id", "stock", "created_at" AS "createdAt", "updated_at" AS "updatedAt" FROM "products" AS "product" WHERE "product"."id" = 1 FOR UPDATE;', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.188 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:34.213 +00:00'", "'2026-12-31 19:07:34.213 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:34.188'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &20
        - &28 [&23 {id: &10 {actor: A, label: 2118570837, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [&24 {id: &42 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &30 [&25 {id: &46 {actor: A, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&26 {id: &47 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&27 {id: &9 {actor: B, label: 2118570837, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &21 [&48 {slot: A, request: 'GET /sequelize_lock_no_txn?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /sequelize_lock_no_txn?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &22 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744054.102845, length: 0.3165450096130371}
          changes:
          - table: &13
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-31 19:07:34.213", "2026-12-31 19:07:34.213"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:07:34.188"]
            count: 1
          - &14
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [13275, 13426, 16413, 24243, 33265, 35699, 35751, 35783, 36025, 36349, 38305, 39469, 40053, 40349, 40905, 40907, 41081, 41225, 42257, 43915, 44723, 46009]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.577 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:34.633 +00:00'", "'2026-12-31 19:07:34.633 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:34.577'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace:
        - &35 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: &43 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &59 [&37 {id: &44 {actor: B, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&38 {id: &45 {actor: B, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&39 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &40 [&49 {slot: B, request: 'GET /sequelize_lock_no_txn?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /sequelize_lock_no_txn?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &41 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798744054.4558635, length: 0.3681485652923584}
          changes:
          - table: *13
            row: ["3", null, "2", "2026-12-31 19:07:34.633", "2026-12-31 19:07:34.633"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:07:34.577"]
            count: 1
          - *14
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.936 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:34.948 +00:00'", "'2026-12-31 19:07:34.948 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:34.936'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1798744054.851005, length: 0.25344419479370117}
          changes:
          - table: *13
            row: ["4", null, "1", "2026-12-31 19:07:34.948", "2026-12-31 19:07:34.948"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:07:34.936"]
            count: 1
          - *14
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:35.977 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:35.998 +00:00'", "'2026-12-31 19:07:35.998 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:35.977'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744055.8534842, length: 0.3503901958465576}
            changes:
            - table: *13
              row: ["7", null, "1", "2026-12-31 19:07:35.998", "2026-12-31 19:07:35.998"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:35.977"]
              count: 1
            - *14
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
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:36.432'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:36.432 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:36.458 +00:00'", "'2026-12-31 19:07:36.458 +00:00'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace:
          - [*23, 1]
          - [*24, 2]
          - [*25, 3]
          - &31 [*26, 4]
          - [*27, 0]
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744056.2564938, length: 0.270129919052124}
            changes:
            - table: *13
              row: ["8", null, "1", "2026-12-31 19:07:36.458", "2026-12-31 19:07:36.458"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:36.432"]
              count: 1
            - *14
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:36.803 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:36.840 +00:00'", "'2026-12-31 19:07:36.840 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:36.803'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744056.5958169, length: 1.7361881732940674}
            changes:
            - table: *13
              row: ["9", null, "1", "2026-12-31 19:07:36.84", "2026-12-31 19:07:36.84"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:36.803"]
              count: 1
            - *14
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:38.541 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:38.589 +00:00'", "'2026-12-31 19:07:38.589 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:38.541'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
          trace:
          - *28
          - *29
          - *30
          - *31
          - [*27, 3]
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744058.399356, length: 0.2703683376312256}
            changes:
            - table: *13
              row: ["10", null, "1", "2026-12-31 19:07:38.589", "2026-12-31 19:07:38.589"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:38.541"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps:
          - *33
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:38.860 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:38.86'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:38.877 +00:00'", "'2026-12-31 19:07:38.877 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
          trace:
          - *35
          - *36
          - [*37, 3]
          - [*38, 4]
          - [*39, 2]
          reached: 0
          exchanges: *40
          endings: *41
          logs: {}
          state:
            clock: {start: 1798744058.7205021, length: 0.23639535903930664}
            changes:
            - table: *13
              row: ["11", null, "2", "2026-12-31 19:07:38.877", "2026-12-31 19:07:38.877"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:38.86"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [A, B], pauses: [*42], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:35.302 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:35.469 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:35.486 +00:00'", "'2026-12-31 19:07:35.486 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:35.535 +00:00'", "'2026-12-31 19:07:35.535 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: &53 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &54
            - *28
            - [&57 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&58 {id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &55 [*48, *49]
            endings: &56 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798744055.19886, length: 0.39098024368286133}
              changes:
              - table: *13
                row: ["5", null, "2", "2026-12-31 19:07:35.486", "2026-12-31 19:07:35.486"]
                count: 1
              - table: *13
                row: ["6", null, "1", "2026-12-31 19:07:35.535", "2026-12-31 19:07:35.535"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:35.302"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *50
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.120 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.238 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:39.262 +00:00'", "'2026-12-31 19:07:39.262 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:39.335 +00:00'", "'2026-12-31 19:07:39.335 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: *53
            trace: *54
            reached: 1
            exchanges: *55
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744059.0262783, length: 0.3891136646270752}
              changes:
              - table: *13
                row: ["12", null, "2", "2026-12-31 19:07:39.262", "2026-12-31 19:07:39.262"]
                count: 1
              - table: *13
                row: ["13", null, "1", "2026-12-31 19:07:39.335", "2026-12-31 19:07:39.335"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:39.12"]
                count: 1
              - *14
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
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*47], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.701 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:39.717 +00:00'", "'2026-12-31 19:07:39.717 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:39.701'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Ended: B}]
            trace:
            - *28
            - *29
            - *30
            - [*57, 4]
            - [*58, 3]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798744059.5097091, length: 0.5060031414031982}
              changes:
              - table: *13
                row: ["14", null, "1", "2026-12-31 19:07:39.717", "2026-12-31 19:07:39.717"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:39.701"]
                count: 1
              - *14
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:40.487 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:40.581 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:40.588 +00:00'", "'2026-12-31 19:07:40.588 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:40.626 +00:00'", "'2026-12-31 19:07:40.626 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *35
            - [&60 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&61 {id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*49, *48]
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744060.400638, length: 0.2613060474395752}
              changes:
              - table: *13
                row: ["16", null, "1", "2026-12-31 19:07:40.588", "2026-12-31 19:07:40.588"]
                count: 1
              - table: *13
                row: ["17", null, "2", "2026-12-31 19:07:40.626", "2026-12-31 19:07:40.626"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:40.487"]
                count: 1
              - *14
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*45], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:40.765 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:40.795 +00:00'", "'2026-12-31 19:07:40.795 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:40.765'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *35
            - *36
            - *59
            - [*60, 4]
            - [*61, 3]
            reached: 1
            exchanges: *40
            endings: *41
            logs: {}
            state:
              clock: {start: 1798744060.7005074, length: 0.32935309410095215}
              changes:
              - table: *13
                row: ["18", null, "2", "2026-12-31 19:07:40.795", "2026-12-31 19:07:40.795"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:40.765"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: 'UPDATE products SET stock=0,updated_at=''2026-12-31 19:07:34.188 +00:00'' WHERE id = 1', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
