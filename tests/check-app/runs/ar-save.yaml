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
        - &18 {slot: A, statement: &2 {Sql: [[SELECT "products".* FROM "products" WHERE "products"."id" = $1 LIMIT $2, ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:10.829916'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:10.864124'", "'2026-12-29 22:20:10.864124'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:10.829916'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &30
        - &41 [&34 {id: &11 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [&35 {id: &20 {actor: A, label: 3614538689, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [&36 {id: &21 {actor: A, label: 3705792130, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: &9 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &31 [&22 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &40 {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &32 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798582810.7812696, length: 0.178633451461792}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:20:10.864124", "2026-12-29 22:20:10.864124"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:20:10.829916"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [13355, 13600, 15212, 20304, 32919, 34365, 35271, 35463, 36461, 36823, 37269, 38383, 38801, 39227, 39801, 40065, 40741, 41911, 41951, 45403, 45561, 46753]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.029703'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:11.080270'", "'2026-12-29 22:20:11.080270'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:11.029703'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &79
        - &45 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &25 {actor: B, label: 3614538689, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [&47 {id: &26 {actor: B, label: 3705792130, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&49 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &51 [&27 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &52 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798582810.9792762, length: 0.175567626953125}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-29 22:20:11.08027", "2026-12-29 22:20:11.08027"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:20:11.029703"]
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.208220'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:11.216264'", "'2026-12-29 22:20:11.216264'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: &70 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &71 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &72 [*22]
        endings: &73 {A: *14}
        logs: {}
        state:
          clock: {start: 1798582811.1692681, length: 0.0608217716217041}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-29 22:20:11.216264", "2026-12-29 22:20:11.216264"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:20:11.20822"]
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
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.304518'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:11.311216'", "'2026-12-29 22:20:11.311216'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: &74 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &75 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &76 [*27]
        endings: &77 {B: *14}
        logs: {}
        state:
          clock: {start: 1798582811.2434788, length: 0.10151410102844238}
          changes:
          - table: *15
            row: ["5", "1", "2", "2026-12-29 22:20:11.311216", "2026-12-29 22:20:11.311216"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:20:11.304518"]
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.427608'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:11.435130'", "'2026-12-29 22:20:11.435130'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:11.427608'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798582811.3723512, length: 0.14186501502990723}
          changes:
          - table: *15
            row: ["6", "1", "1", "2026-12-29 22:20:11.43513", "2026-12-29 22:20:11.43513"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:20:11.427608"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.765333'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:11.769615'", "'2026-12-29 22:20:11.769615'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:11.765333'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582811.7114594, length: 0.11871790885925293}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-29 22:20:11.769615", "2026-12-29 22:20:11.769615"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:11.765333"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:11.907848'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.907848'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:11.917031'", "'2026-12-29 22:20:11.917031'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798582811.8497992, length: 0.09212779998779297}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-29 22:20:11.917031", "2026-12-29 22:20:11.917031"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:11.907848"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.997173'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:12.004723'", "'2026-12-29 22:20:12.004723'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:11.997173'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582811.9591348, length: 1.2948145866394043}
            changes:
            - table: *15
              row: ["11", "1", "1", "2026-12-29 22:20:12.004723", "2026-12-29 22:20:12.004723"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:11.997173"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:13.391251'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:13.391251'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:13.403921'", "'2026-12-29 22:20:13.403921'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798582813.2875617, length: 0.17280864715576172}
            changes:
            - table: *15
              row: ["12", "1", "1", "2026-12-29 22:20:13.403921", "2026-12-29 22:20:13.403921"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:13.391251"]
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
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:13.583681'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:13.583681'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:13.595344'", "'2026-12-29 22:20:13.595344'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798582813.4747312, length: 0.17629432678222656}
            changes:
            - table: *15
              row: ["13", "1", "2", "2026-12-29 22:20:13.595344", "2026-12-29 22:20:13.595344"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:13.583681"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.584646'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:11.643026'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:11.647203'", "'2026-12-29 22:20:11.647203'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:11.671130'", "'2026-12-29 22:20:11.671130'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798582811.5414724, length: 0.1498110294342041}
              changes:
              - table: *15
                row: ["7", "1", "2", "2026-12-29 22:20:11.647203", "2026-12-29 22:20:11.647203"]
                count: 1
              - table: *15
                row: ["8", "1", "1", "2026-12-29 22:20:11.67113", "2026-12-29 22:20:11.67113"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:11.584646"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:13.792507'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:13.859879'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:13.870322'", "'2026-12-29 22:20:13.870322'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:13.907231'", "'2026-12-29 22:20:13.907231'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: *55
            trace: *56
            reached: 1
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798582813.6845756, length: 0.23947453498840332}
              changes:
              - table: *15
                row: ["14", "1", "2", "2026-12-29 22:20:13.870322", "2026-12-29 22:20:13.870322"]
                count: 1
              - table: *15
                row: ["15", "1", "1", "2026-12-29 22:20:13.907231", "2026-12-29 22:20:13.907231"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:13.792507"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.019369'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:14.026258'", "'2026-12-29 22:20:14.026258'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *54
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.112307'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:14.140367'", "'2026-12-29 22:20:14.140367'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798582813.9537444, length: 0.2071397304534912}
              changes:
              - table: *15
                row: ["16", "1", "1", "2026-12-29 22:20:14.026258", "2026-12-29 22:20:14.026258"]
                count: 1
              - table: *15
                row: ["17", "1", "2", "2026-12-29 22:20:14.140367", "2026-12-29 22:20:14.140367"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:14.112307"]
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
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.312292'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.429358'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:14.440015'", "'2026-12-29 22:20:14.440015'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:14.478095'", "'2026-12-29 22:20:14.478095'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798582814.1933005, length: 0.3216094970703125}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-29 22:20:14.440015", "2026-12-29 22:20:14.440015"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-29 22:20:14.478095", "2026-12-29 22:20:14.478095"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:14.312292"]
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
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.823384'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:14.832774'", "'2026-12-29 22:20:14.832774'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *64
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:14.961706'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:15.012365'", "'2026-12-29 22:20:15.012365'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798582814.6547098, length: 0.3988993167877197}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-29 22:20:14.832774", "2026-12-29 22:20:14.832774"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-29 22:20:15.012365", "2026-12-29 22:20:15.012365"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:14.961706"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:18.162709'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:18.183214'", "'2026-12-29 22:20:18.183214'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *70
          trace: *71
          reached: 0
          exchanges: *72
          endings: *73
          logs: {}
          state:
            clock: {start: 1798582818.0770977, length: 0.12813138961791992}
            changes:
            - table: *15
              row: ["32", "1", "1", "2026-12-29 22:20:18.183214", "2026-12-29 22:20:18.183214"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:18.162709"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:18.368621'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-29 22:20:18.375290'", "'2026-12-29 22:20:18.375290'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:18.368621'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582818.240657, length: 0.40343475341796875}
            changes:
            - table: *15
              row: ["33", "1", "1", "2026-12-29 22:20:18.37529", "2026-12-29 22:20:18.37529"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:18.368621"]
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
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:18.860974'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:18.871893'", "'2026-12-29 22:20:18.871893'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *74
          trace: *75
          reached: 0
          exchanges: *76
          endings: *77
          logs: {}
          state:
            clock: {start: 1798582818.6815844, length: 0.21444940567016602}
            changes:
            - table: *15
              row: ["34", "1", "2", "2026-12-29 22:20:18.871893", "2026-12-29 22:20:18.871893"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:18.860974"]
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
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-29 22:20:19.095448'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-29 22:20:19.108466'", "'2026-12-29 22:20:19.108466'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:19.095448'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: *78
          trace: *79
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798582818.9310153, length: 0.4158792495727539}
            changes:
            - table: *15
              row: ["35", "1", "2", "2026-12-29 22:20:19.108466", "2026-12-29 22:20:19.108466"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:19.095448"]
              count: 1
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - - {actor: A, label: 3614538689, occurrence: 0}
            - - &80 {file: ar.rb, line: 38, function: block in save, is_package: false}
              - &81 {file: ar.rb, line: 34, function: save, is_package: false}
              - &82 {file: ar.rb, line: 74, function: call, is_package: false}
              - &83 {file: ar.rb, line: 74, function: status_of, is_package: false}
              - &84 {file: ar.rb, line: 85, function: block in <main>, is_package: false}
              - &85 {file: ar.rb, line: 83, function: null, is_package: false}
              - *80
              - *81
              - *82
              - *83
              - *84
              - *85
          - - {actor: A, label: 3714387039, occurrence: 0}
            - - &86 {file: ar.rb, line: 35, function: block in save, is_package: false}
              - *81
              - *82
              - *83
              - *84
              - *85
              - *86
              - *81
              - *82
              - *83
              - *84
              - *85
          naming_table:
          - &87 [3714387039, *86]
          - &88 [3714387039, *81]
          - *87
          - *88
          - &89 [3614538689, *80]
          - &90 [3614538689, *81]
          - *89
          - *90
        fix: {Tried: [{ForUpdate: 3714387039}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
