Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &16 {slot: A, statement: &2 {Sql: [['SELECT "id", "stock", "created_at" AS "createdAt", "updated_at" AS "updatedAt" FROM "products" AS "product" WHERE "product"."id" = 1 FOR UPDATE;', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:24.221 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:24.234 +00:00'", "'2026-12-29 22:34:24.234 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:24.221'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &29
        - &38 [&32 {id: &10 {actor: A, label: 2118570837, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &56 [&33 {id: &18 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &57 [&34 {id: &19 {actor: A, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &20 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&36 {id: &9 {actor: B, label: 2118570837, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &30 [&21 {slot: A, request: 'GET /sequelize_lock_no_txn?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &37 {slot: B, request: 'GET /sequelize_lock_no_txn?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &31 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583664.133705, length: 0.3094959259033203}
          changes:
          - table: &13
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-29 22:34:24.234", "2026-12-29 22:34:24.234"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:34:24.221"]
            count: 1
          - &14
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [15123, 17095, 21085, 28229, 33377, 33425, 34573, 35475, 36083, 37081, 37289, 40151, 40169, 40935, 41395, 41903, 43235, 43297, 43367, 43861, 45333, 46429]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &22 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:24.636 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:24.696 +00:00'", "'2026-12-29 22:34:24.696 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:24.636'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace:
        - &42 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [&43 {id: &24 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &61 [&44 {id: &25 {actor: B, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: &26 {actor: B, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &47 [&27 {slot: B, request: 'GET /sequelize_lock_no_txn?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /sequelize_lock_no_txn?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &48 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798583664.517824, length: 0.45766258239746094}
          changes:
          - table: *13
            row: ["3", null, "2", "2026-12-29 22:34:24.696", "2026-12-29 22:34:24.696"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:24.636"]
            count: 1
          - *14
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:25.100 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:25.119 +00:00'", "'2026-12-29 22:34:25.119 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*21]
        endings: {A: *12}
        logs: {}
        state:
          clock: {start: 1798583665.012793, length: 0.1426854133605957}
          changes:
          - table: *13
            row: ["4", null, "1", "2026-12-29 22:34:25.119", "2026-12-29 22:34:25.119"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:25.1"]
            count: 1
          - *14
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
        - *22
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:25.299 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:25.319 +00:00'", "'2026-12-29 22:34:25.319 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *23
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*27]
        endings: {B: *12}
        logs: {}
        state:
          clock: {start: 1798583665.1846416, length: 0.2010488510131836}
          changes:
          - table: *13
            row: ["5", null, "2", "2026-12-29 22:34:25.319", "2026-12-29 22:34:25.319"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:25.299"]
            count: 1
          - *14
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:25.575 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:25.596 +00:00'", "'2026-12-29 22:34:25.596 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:25.575'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *28
        trace: *29
        reached: 0
        exchanges: *30
        endings: *31
        logs: {}
        state:
          clock: {start: 1798583665.4106658, length: 0.46033430099487305}
          changes:
          - table: *13
            row: ["6", null, "1", "2026-12-29 22:34:25.596", "2026-12-29 22:34:25.596"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:25.575"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:26.338 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:26.348 +00:00'", "'2026-12-29 22:34:26.348 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:26.338'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583666.2373931, length: 0.3178284168243408}
            changes:
            - table: *13
              row: ["9", null, "1", "2026-12-29 22:34:26.348", "2026-12-29 22:34:26.348"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:26.338"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:26.843'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:26.843 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:26.873 +00:00'", "'2026-12-29 22:34:26.873 +00:00'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace:
          - [*32, 1]
          - &39 [*33, 2]
          - &40 [*34, 3]
          - &41 [*35, 4]
          - [*36, 0]
          reached: 0
          exchanges: [*37, *21]
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583666.62964, length: 0.35093164443969727}
            changes:
            - table: *13
              row: ["10", null, "1", "2026-12-29 22:34:26.873", "2026-12-29 22:34:26.873"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:26.843"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:27.167 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:27.191 +00:00'", "'2026-12-29 22:34:27.191 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:27.167'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583667.0370026, length: 1.3690993785858154}
            changes:
            - table: *13
              row: ["11", null, "1", "2026-12-29 22:34:27.191", "2026-12-29 22:34:27.191"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:27.167"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:28.534'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:28.534 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:28.547 +00:00'", "'2026-12-29 22:34:28.547 +00:00'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace:
          - *38
          - *39
          - *40
          - *41
          - [*36, 1]
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583668.42552, length: 0.17034363746643066}
            changes:
            - table: *13
              row: ["12", null, "1", "2026-12-29 22:34:28.547", "2026-12-29 22:34:28.547"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:28.534"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *22
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:28.719'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:28.719 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:28.731 +00:00'", "'2026-12-29 22:34:28.731 +00:00'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace:
          - *42
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 1]
          reached: 0
          exchanges: *47
          endings: *48
          logs: {}
          state:
            clock: {start: 1798583668.6164837, length: 0.17076969146728516}
            changes:
            - table: *13
              row: ["13", null, "2", "2026-12-29 22:34:28.731", "2026-12-29 22:34:28.731"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:28.719"]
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
            plan: &49 {order: [A, B], pauses: [*18]}
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:26.083 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:26.152 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:26.164 +00:00'", "'2026-12-29 22:34:26.164 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:26.184 +00:00'", "'2026-12-29 22:34:26.184 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            events: &52 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &53
            - *38
            - [&58 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&59 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &54 [*21, *27]
            endings: &55 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798583665.9549062, length: 0.2497570514678955}
              changes:
              - table: *13
                row: ["7", null, "2", "2026-12-29 22:34:26.164", "2026-12-29 22:34:26.164"]
                count: 1
              - table: *13
                row: ["8", null, "1", "2026-12-29 22:34:26.184", "2026-12-29 22:34:26.184"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:26.083"]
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
          - plan: *49
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:28.856 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:28.921 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:28.927 +00:00'", "'2026-12-29 22:34:28.927 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:28.977 +00:00'", "'2026-12-29 22:34:28.977 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            events: *52
            trace: *53
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798583668.8076596, length: 0.21409821510314941}
              changes:
              - table: *13
                row: ["14", null, "2", "2026-12-29 22:34:28.927", "2026-12-29 22:34:28.927"]
                count: 1
              - table: *13
                row: ["15", null, "1", "2026-12-29 22:34:28.977", "2026-12-29 22:34:28.977"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:28.856"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20]}
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:29.126 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:29.143 +00:00'", "'2026-12-29 22:34:29.143 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:29.126'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Ended: B}]
            trace:
            - *38
            - *56
            - *57
            - [*58, 4]
            - [*59, 3]
            reached: 1
            exchanges: *30
            endings: *31
            logs: {}
            state:
              clock: {start: 1798583669.0471404, length: 0.28913044929504395}
              changes:
              - table: *13
                row: ["16", null, "1", "2026-12-29 22:34:29.143", "2026-12-29 22:34:29.143"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:29.126"]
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
            plan: {order: [B, A], pauses: [*24]}
            fault: null
            steps:
            - *22
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:29.456 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:29.539 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:29.546 +00:00'", "'2026-12-29 22:34:29.546 +00:00'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:29.575 +00:00'", "'2026-12-29 22:34:29.575 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *42
            - [&62 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&63 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*27, *21]
            endings: *55
            logs: {}
            state:
              clock: {start: 1798583669.3552527, length: 0.26496171951293945}
              changes:
              - table: *13
                row: ["17", null, "1", "2026-12-29 22:34:29.546", "2026-12-29 22:34:29.546"]
                count: 1
              - table: *13
                row: ["18", null, "2", "2026-12-29 22:34:29.575", "2026-12-29 22:34:29.575"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:29.456"]
                count: 1
              - *14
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26]}
            fault: null
            steps:
            - *22
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:29.771 +00:00'", "1"]]]}, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:29.799 +00:00'", "'2026-12-29 22:34:29.799 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:29.771'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Ended: A}]
            trace:
            - *42
            - *60
            - *61
            - [*62, 4]
            - [*63, 3]
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798583669.6537826, length: 0.3484017848968506}
              changes:
              - table: *13
                row: ["19", null, "2", "2026-12-29 22:34:29.799", "2026-12-29 22:34:29.799"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:29.771"]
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
          count: 2
    follow_ups: [[race, 1, {window_end: 'UPDATE products SET stock=0,updated_at=''2026-12-29 22:34:24.221 +00:00'' WHERE id = 1', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
