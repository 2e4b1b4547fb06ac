Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &18 {slot: A, statement: &2 {Sql: [['SELECT "id", "stock", "created_at" AS "createdAt", "updated_at" AS "updatedAt" FROM "products" AS "product" WHERE "product"."id" = 1;', []]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:30.387 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:30.403 +00:00'", "'2026-12-29 22:34:30.403 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:30.387'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &30
        - &41 [&34 {id: &11 {actor: A, label: 3977711817, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [&35 {id: &20 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [&36 {id: &21 {actor: A, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &12 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: &9 {actor: B, label: 3977711817, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &10 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &31 [&22 {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &40 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &32 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583670.228143, length: 0.4119117259979248}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-29 22:34:30.403", "2026-12-29 22:34:30.403"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:34:30.387"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [15147, 15531, 22327, 28560, 33765, 34119, 34597, 35197, 37129, 37253, 37853, 39179, 39409, 40119, 40869, 41833, 42467, 42669, 43439, 44529, 45657, 45967]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &23 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:30.783 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:30.837 +00:00'", "'2026-12-29 22:34:30.837 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:30.783'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &79
        - &45 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &25 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [&47 {id: &26 {actor: B, label: 4255551226, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&49 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &51 [&27 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &52 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798583670.6687791, length: 0.3491485118865967}
          changes:
          - table: *15
            row: ["3", null, "2", "2026-12-29 22:34:30.837", "2026-12-29 22:34:30.837"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:30.783"]
            count: 1
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *18
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:31.147 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:31.156 +00:00'", "'2026-12-29 22:34:31.156 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: &70 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &71 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &72 [*22]
        endings: &73 {A: *14}
        logs: {}
        state:
          clock: {start: 1798583671.0609443, length: 0.13243985176086426}
          changes:
          - table: *15
            row: ["4", null, "1", "2026-12-29 22:34:31.156", "2026-12-29 22:34:31.156"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:31.147"]
            count: 1
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *23
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:31.294 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:31.302 +00:00'", "'2026-12-29 22:34:31.302 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: &74 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &75 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &76 [*27]
        endings: &77 {B: *14}
        logs: {}
        state:
          clock: {start: 1798583671.2287307, length: 0.1254410743713379}
          changes:
          - table: *15
            row: ["5", null, "2", "2026-12-29 22:34:31.302", "2026-12-29 22:34:31.302"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:31.294"]
            count: 1
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *18
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:31.464 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:31.479 +00:00'", "'2026-12-29 22:34:31.479 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:31.464'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798583671.384334, length: 0.19838905334472656}
          changes:
          - table: *15
            row: ["6", null, "1", "2026-12-29 22:34:31.479", "2026-12-29 22:34:31.479"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:34:31.464"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:32.248 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:32.265 +00:00'", "'2026-12-29 22:34:32.265 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:32.248'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798583672.1546443, length: 0.2886769771575928}
            changes:
            - table: *15
              row: ["9", null, "1", "2026-12-29 22:34:32.265", "2026-12-29 22:34:32.265"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:32.248"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:32.703'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:32.703 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:32.731 +00:00'", "'2026-12-29 22:34:32.731 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*34, 1]
          - &42 [*35, 2]
          - &43 [*36, 3]
          - &44 [*37, 4]
          - [*38, 0]
          - *39
          reached: 0
          exchanges: [*40, *22]
          endings: *32
          logs: {}
          state:
            clock: {start: 1798583672.4707928, length: 0.42415904998779297}
            changes:
            - table: *15
              row: ["10", null, "1", "2026-12-29 22:34:32.731", "2026-12-29 22:34:32.731"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:32.703"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:33.095 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:33.107 +00:00'", "'2026-12-29 22:34:33.107 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:33.095'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798583672.964808, length: 1.5974886417388916}
            changes:
            - table: *15
              row: ["11", null, "1", "2026-12-29 22:34:33.107", "2026-12-29 22:34:33.107"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:33.095"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:34.729'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:34.729 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:34.747 +00:00'", "'2026-12-29 22:34:34.747 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - *28
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *41
          - *42
          - *43
          - *44
          - [*38, 1]
          - *39
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798583674.5861518, length: 0.20956921577453613}
            changes:
            - table: *15
              row: ["12", null, "1", "2026-12-29 22:34:34.747", "2026-12-29 22:34:34.747"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:34.729"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:34.938 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:34.938'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:34.949 +00:00'", "'2026-12-29 22:34:34.949 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - *33
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
          trace:
          - *45
          - *46
          - [*47, 3]
          - [*48, 4]
          - [*49, 2]
          - *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798583674.827071, length: 0.16095590591430664}
            changes:
            - table: *15
              row: ["13", null, "2", "2026-12-29 22:34:34.949", "2026-12-29 22:34:34.949"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:34.938"]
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
            plan: &53 {order: [A, B], pauses: [*20]}
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:31.871 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:32.007 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:32.015 +00:00'", "'2026-12-29 22:34:32.015 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:32.072 +00:00'", "'2026-12-29 22:34:32.072 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: &55 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &56
            - *41
            - [&61 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&62 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&63 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &57 [*22, *27]
            endings: &58 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798583671.6963437, length: 0.4194974899291992}
              changes:
              - table: *15
                row: ["7", null, "2", "2026-12-29 22:34:32.015", "2026-12-29 22:34:32.015"]
                count: 1
              - table: *15
                row: ["8", null, "1", "2026-12-29 22:34:32.072", "2026-12-29 22:34:32.072"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:31.871"]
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
          - plan: *53
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.077 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.180 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:35.194 +00:00'", "'2026-12-29 22:34:35.194 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:35.283 +00:00'", "'2026-12-29 22:34:35.283 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: *55
            trace: *56
            reached: 1
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798583675.0100913, length: 0.30571889877319336}
              changes:
              - table: *15
                row: ["14", null, "2", "2026-12-29 22:34:35.194", "2026-12-29 22:34:35.194"]
                count: 1
              - table: *15
                row: ["15", null, "1", "2026-12-29 22:34:35.283", "2026-12-29 22:34:35.283"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:35.077"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12]}
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.407 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:35.418 +00:00'", "'2026-12-29 22:34:35.418 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *54
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.501 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:35.556 +00:00'", "'2026-12-29 22:34:35.556 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *41
            - *59
            - *60
            - [*61, 4]
            - [*62, 5]
            - [*63, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798583675.3415222, length: 0.2643740177154541}
              changes:
              - table: *15
                row: ["16", null, "1", "2026-12-29 22:34:35.418", "2026-12-29 22:34:35.418"]
                count: 1
              - table: *15
                row: ["17", null, "2", "2026-12-29 22:34:35.556", "2026-12-29 22:34:35.556"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:35.501"]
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
            plan: {order: [B, A], pauses: [*25]}
            fault: null
            steps:
            - *23
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.703 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.783 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:35.796 +00:00'", "'2026-12-29 22:34:35.796 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:35.828 +00:00'", "'2026-12-29 22:34:35.828 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *45
            - [&66 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&67 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&68 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &69 [*27, *22]
            endings: *58
            logs: {}
            state:
              clock: {start: 1798583675.634852, length: 0.21915316581726074}
              changes:
              - table: *15
                row: ["18", null, "1", "2026-12-29 22:34:35.796", "2026-12-29 22:34:35.796"]
                count: 1
              - table: *15
                row: ["19", null, "2", "2026-12-29 22:34:35.828", "2026-12-29 22:34:35.828"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:35.703"]
                count: 1
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10]}
            fault: null
            steps:
            - *23
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:35.938 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:35.948 +00:00'", "'2026-12-29 22:34:35.948 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *64
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:36.055 +00:00'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:36.106 +00:00'", "'2026-12-29 22:34:36.106 +00:00'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *45
            - *46
            - *65
            - [*66, 4]
            - [*67, 5]
            - [*68, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *69
            endings: *58
            logs: {}
            state:
              clock: {start: 1798583675.8779862, length: 0.2672388553619385}
              changes:
              - table: *15
                row: ["20", null, "2", "2026-12-29 22:34:35.948", "2026-12-29 22:34:35.948"]
                count: 1
              - table: *15
                row: ["21", null, "1", "2026-12-29 22:34:36.106", "2026-12-29 22:34:36.106"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:34:36.055"]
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
          count: 2
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps:
          - *18
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:38.630 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:38.639 +00:00'", "'2026-12-29 22:34:38.639 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *70
          trace: *71
          reached: 0
          exchanges: *72
          endings: *73
          logs: {}
          state:
            clock: {start: 1798583678.5293076, length: 0.1416769027709961}
            changes:
            - table: *15
              row: ["32", null, "1", "2026-12-29 22:34:38.639", "2026-12-29 22:34:38.639"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:38.63"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:38.825 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["1", "'2026-12-29 22:34:38.833 +00:00'", "'2026-12-29 22:34:38.833 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:38.825'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798583678.7062254, length: 0.3253943920135498}
            changes:
            - table: *15
              row: ["33", null, "1", "2026-12-29 22:34:38.833", "2026-12-29 22:34:38.833"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:38.825"]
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
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:39.167 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:39.175 +00:00'", "'2026-12-29 22:34:39.175 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *74
          trace: *75
          reached: 0
          exchanges: *76
          endings: *77
          logs: {}
          state:
            clock: {start: 1798583679.0702336, length: 0.13109230995178223}
            changes:
            - table: *15
              row: ["34", null, "2", "2026-12-29 22:34:39.175", "2026-12-29 22:34:39.175"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:39.167"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock"=$1,"updated_at"=$2 WHERE "id" = $3', ["0", "'2026-12-29 22:34:39.332 +00:00'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("id","buyer","created_at","updated_at") VALUES (DEFAULT,$1,$2,$3) RETURNING "id","buyer","created_at","updated_at";', ["2", "'2026-12-29 22:34:39.349 +00:00'", "'2026-12-29 22:34:39.349 +00:00'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:34:39.332'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: *78
          trace: *79
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798583679.2238212, length: 0.28522562980651855}
            changes:
            - table: *15
              row: ["35", null, "2", "2026-12-29 22:34:39.349", "2026-12-29 22:34:39.349"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:34:39.332"]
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
  aborted: null
