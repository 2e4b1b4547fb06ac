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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: A, statement: &2 {Sql: [['SELECT "id", "stock", "created_at" AS "createdAt", "updated_at" AS "updatedAt" FROM "products" AS "product" WHERE "product"."id" = 1;', []]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:33.439 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:33.452 +00:00'", "'2026-12-31 19:07:33.452 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:33.439'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &26 [&34 {id: &11 {actor: A, label: 3977711817, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [&27 {id: &50 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &61 [&28 {id: &54 {actor: A, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&29 {id: &12 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&30 {id: &9 {actor: B, label: 3977711817, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &31 [{id: &10 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&39 {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &38 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744053.3960886, length: 0.17953896522521973}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-31 19:07:33.452", "2026-12-31 19:07:33.452"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:07:33.439"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [18053, 23022, 26455, 29844, 32943, 33237, 34021, 34039, 35019, 36993, 37379, 39157, 39253, 39573, 40367, 40443, 40797, 42105, 42779, 43695, 44587, 44763]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &65 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:33.660 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:33.725 +00:00'", "'2026-12-31 19:07:33.725 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:33.66'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &74 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &75
        - &67 [&41 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [&42 {id: &52 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &69 [&43 {id: &53 {actor: B, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &76 [&48 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &47 {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &49 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798744053.601538, length: 0.24388718605041504}
          changes:
          - table: *15
            row: ["3", null, "2", "2026-12-31 19:07:33.725", "2026-12-31 19:07:33.725"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:07:33.66"]
            count: 1
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps:
        - *19
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:33.916 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:33.921 +00:00'", "'2026-12-31 19:07:33.921 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:33.916'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744053.862717, length: 0.23181605339050293}
          changes:
          - table: *15
            row: ["4", null, "1", "2026-12-31 19:07:33.921", "2026-12-31 19:07:33.921"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:07:33.916"]
            count: 1
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.993 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:35.050 +00:00'", "'2026-12-31 19:07:35.050 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:34.993'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744054.8629744, length: 0.4151637554168701}
            changes:
            - table: *15
              row: ["7", null, "1", "2026-12-31 19:07:35.05", "2026-12-31 19:07:35.05"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:34.993"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:35.48'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:35.480 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:35.512 +00:00'", "'2026-12-31 19:07:35.512 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *26
          - &35 [*27, 2]
          - &36 [*28, 3]
          - &37 [*29, 4]
          - [*30, 1]
          - *31
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744055.3371837, length: 0.2800252437591553}
            changes:
            - table: *15
              row: ["8", null, "1", "2026-12-31 19:07:35.512", "2026-12-31 19:07:35.512"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:35.48"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:35.768 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:35.781 +00:00'", "'2026-12-31 19:07:35.781 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:35.768'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744055.6826715, length: 1.4258859157562256}
            changes:
            - table: *15
              row: ["9", null, "1", "2026-12-31 19:07:35.781", "2026-12-31 19:07:35.781"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:35.768"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:37.319'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &66 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:37.319 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:37.337 +00:00'", "'2026-12-31 19:07:37.337 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*34, 1]
          - *35
          - *36
          - *37
          - [*30, 0]
          - *31
          reached: 0
          exchanges: [*38, *39]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744057.1615114, length: 0.32246875762939453}
            changes:
            - table: *15
              row: ["10", null, "1", "2026-12-31 19:07:37.337", "2026-12-31 19:07:37.337"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:37.319"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:37.651'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &51 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:37.651 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:37.674 +00:00'", "'2026-12-31 19:07:37.674 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *20
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*41, 1]
          - [*42, 2]
          - [*43, 3]
          - [*44, 4]
          - [*45, 0]
          - *46
          reached: 0
          exchanges: [*47, *48]
          endings: *49
          logs: {}
          state:
            clock: {start: 1798744057.5166502, length: 0.22263813018798828}
            changes:
            - table: *15
              row: ["11", null, "2", "2026-12-31 19:07:37.674", "2026-12-31 19:07:37.674"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:37.651"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &55 {order: [A, B], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.196 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:34.289 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:34.314 +00:00'", "'2026-12-31 19:07:34.314 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:34.350 +00:00'", "'2026-12-31 19:07:34.350 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &56 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &57
            - *26
            - [&62 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&63 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&64 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &58 [*39, *48]
            endings: &59 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798744054.1382005, length: 0.29393649101257324}
              changes:
              - table: *15
                row: ["5", null, "2", "2026-12-31 19:07:34.314", "2026-12-31 19:07:34.314"]
                count: 1
              - table: *15
                row: ["6", null, "1", "2026-12-31 19:07:34.35", "2026-12-31 19:07:34.35"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:34.196"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *55
            fault: null
            steps:
            - *19
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:37.870 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:37.977 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:37.991 +00:00'", "'2026-12-31 19:07:37.991 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:38.044 +00:00'", "'2026-12-31 19:07:38.044 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: *56
            trace: *57
            reached: 1
            exchanges: *58
            endings: *59
            logs: {}
            state:
              clock: {start: 1798744057.7739336, length: 0.31041502952575684}
              changes:
              - table: *15
                row: ["12", null, "2", "2026-12-31 19:07:37.991", "2026-12-31 19:07:37.991"]
                count: 1
              - table: *15
                row: ["13", null, "1", "2026-12-31 19:07:38.044", "2026-12-31 19:07:38.044"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:37.87"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:38.248 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:38.268 +00:00'", "'2026-12-31 19:07:38.268 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *51
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:38.394 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:38.481 +00:00'", "'2026-12-31 19:07:38.481 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *26
            - *60
            - *61
            - [*62, 4]
            - [*63, 5]
            - [*64, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *58
            endings: *59
            logs: {}
            state:
              clock: {start: 1798744058.1570437, length: 0.4494497776031494}
              changes:
              - table: *15
                row: ["14", null, "1", "2026-12-31 19:07:38.268", "2026-12-31 19:07:38.268"]
                count: 1
              - table: *15
                row: ["15", null, "2", "2026-12-31 19:07:38.481", "2026-12-31 19:07:38.481"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:38.394"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *65
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.385 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.540 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:39.565 +00:00'", "'2026-12-31 19:07:39.565 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:39.681 +00:00'", "'2026-12-31 19:07:39.681 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *67
            - [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&71 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&72 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &73 [*48, *39]
            endings: *59
            logs: {}
            state:
              clock: {start: 1798744059.2172709, length: 0.5184738636016846}
              changes:
              - table: *15
                row: ["18", null, "1", "2026-12-31 19:07:39.565", "2026-12-31 19:07:39.565"]
                count: 1
              - table: *15
                row: ["19", null, "2", "2026-12-31 19:07:39.681", "2026-12-31 19:07:39.681"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:39.385"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *65
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:39.953 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:39.978 +00:00'", "'2026-12-31 19:07:39.978 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *66
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:40.193 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:40.278 +00:00'", "'2026-12-31 19:07:40.278 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *67
            - *68
            - *69
            - [*70, 4]
            - [*71, 5]
            - [*72, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *73
            endings: *59
            logs: {}
            state:
              clock: {start: 1798744059.8258908, length: 0.5146839618682861}
              changes:
              - table: *15
                row: ["20", null, "2", "2026-12-31 19:07:39.978", "2026-12-31 19:07:39.978"]
                count: 1
              - table: *15
                row: ["21", null, "1", "2026-12-31 19:07:40.278", "2026-12-31 19:07:40.278"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:07:40.193"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:50.304 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-31 19:07:50.308 +00:00'", "'2026-12-31 19:07:50.308 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:50.304'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744070.2415302, length: 0.15039563179016113}
            changes:
            - table: *15
              row: ["32", null, "1", "2026-12-31 19:07:50.308", "2026-12-31 19:07:50.308"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:50.304"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - *65
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-31 19:07:50.470 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-31 19:07:50.484 +00:00'", "'2026-12-31 19:07:50.484 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:07:50.47'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          events: *74
          trace: *75
          reached: 0
          exchanges: *76
          endings: *49
          logs: {}
          state:
            clock: {start: 1798744070.4096754, length: 0.1848888397216797}
            changes:
            - table: *15
              row: ["33", null, "2", "2026-12-31 19:07:50.484", "2026-12-31 19:07:50.484"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:07:50.47"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 3977711817}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  independent: []
  aborted: null
