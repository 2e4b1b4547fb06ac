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
        - &19 {slot: A, statement: &2 {Sql: [[SELECT "products".* FROM "products" WHERE "products"."id" = $1 LIMIT $2, ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:49.516061'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:49.594944'", "'2026-12-31 19:10:49.594944'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:49.516061'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &36 [&28 {id: &11 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [&29 {id: &50 {actor: A, label: 3614538689, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [&30 {id: &53 {actor: A, label: 3705792130, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&31 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&32 {id: &9 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &33 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&35 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &34 {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744249.3920953, length: 0.4507579803466797}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:10:49.594944", "2026-12-31 19:10:49.594944"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:10:49.516061"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [16525, 22422, 22964, 27123, 33381, 34083, 34497, 36539, 36973, 37229, 37833, 38635, 40441, 40761, 40997, 41565, 41645, 43159, 44777, 45223, 45325, 46107]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &41 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:49.992753'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:50.060787'", "'2026-12-31 19:10:50.060787'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:49.992753'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &71 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &72
        - &42 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: &51 {actor: B, label: 3614538689, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &44 [{id: &52 {actor: B, label: 3705792130, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &47 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &48 [&54 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &49 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798744249.902084, length: 0.420243501663208}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-31 19:10:50.060787", "2026-12-31 19:10:50.060787"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:10:49.992753"]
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
        - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:50.506315'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:50.520683'", "'2026-12-31 19:10:50.520683'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:50.506315'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744250.3718672, length: 0.3015024662017822}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-31 19:10:50.520683", "2026-12-31 19:10:50.520683"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:10:50.506315"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:51.655241'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:51.684679'", "'2026-12-31 19:10:51.684679'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:51.655241'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744251.4075782, length: 0.49280214309692383}
            changes:
            - table: *15
              row: ["7", "1", "1", "2026-12-31 19:10:51.684679", "2026-12-31 19:10:51.684679"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:51.655241"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:52.096587'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &66 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:52.096587'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:52.120164'", "'2026-12-31 19:10:52.120164'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - *27
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*28, 1]
          - &37 [*29, 2]
          - &38 [*30, 3]
          - &39 [*31, 4]
          - [*32, 0]
          - *33
          reached: 0
          exchanges: [*34, *35]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744251.9629393, length: 0.21109437942504883}
            changes:
            - table: *15
              row: ["8", "1", "1", "2026-12-31 19:10:52.120164", "2026-12-31 19:10:52.120164"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:52.096587"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:52.329635'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:52.349007'", "'2026-12-31 19:10:52.349007'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:52.329635'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744252.218332, length: 1.3657183647155762}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-31 19:10:52.349007", "2026-12-31 19:10:52.349007"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:52.329635"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:53.820259'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:53.820259'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:53.825371'", "'2026-12-31 19:10:53.825371'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *36
          - *37
          - *38
          - *39
          - [*32, 1]
          - *33
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744253.6538785, length: 0.24175000190734863}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-31 19:10:53.825371", "2026-12-31 19:10:53.825371"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:53.820259"]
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
          - *41
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:54.024135'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:54.061840'", "'2026-12-31 19:10:54.061840'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:54.024135'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - *26
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
          trace:
          - *42
          - *43
          - *44
          - [*45, 4]
          - [*46, 3]
          - *47
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798744253.9598737, length: 0.1887814998626709}
            changes:
            - table: *15
              row: ["11", "1", "2", "2026-12-31 19:10:54.06184", "2026-12-31 19:10:54.06184"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:54.024135"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:50.958095'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:51.100020'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:51.118856'", "'2026-12-31 19:10:51.118856'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:51.179197'", "'2026-12-31 19:10:51.179197'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &57 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &58
            - *36
            - [&63 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&64 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&65 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &59 [*35, *54]
            endings: &60 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798744250.7720253, length: 0.44106364250183105}
              changes:
              - table: *15
                row: ["5", "1", "2", "2026-12-31 19:10:51.118856", "2026-12-31 19:10:51.118856"]
                count: 1
              - table: *15
                row: ["6", "1", "1", "2026-12-31 19:10:51.179197", "2026-12-31 19:10:51.179197"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:50.958095"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:54.340888'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:54.517417'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:54.527342'", "'2026-12-31 19:10:54.527342'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:54.567668'", "'2026-12-31 19:10:54.567668'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: *57
            trace: *58
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744254.2131639, length: 0.40253186225891113}
              changes:
              - table: *15
                row: ["12", "1", "2", "2026-12-31 19:10:54.527342", "2026-12-31 19:10:54.527342"]
                count: 1
              - table: *15
                row: ["13", "1", "1", "2026-12-31 19:10:54.567668", "2026-12-31 19:10:54.567668"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:54.340888"]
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
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:54.804414'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:54.829082'", "'2026-12-31 19:10:54.829082'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *56
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:54.966766'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:55.016414'", "'2026-12-31 19:10:55.016414'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *36
            - *61
            - *62
            - [*63, 4]
            - [*64, 5]
            - [*65, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744254.687166, length: 0.36512303352355957}
              changes:
              - table: *15
                row: ["14", "1", "1", "2026-12-31 19:10:54.829082", "2026-12-31 19:10:54.829082"]
                count: 1
              - table: *15
                row: ["15", "1", "2", "2026-12-31 19:10:55.016414", "2026-12-31 19:10:55.016414"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:54.966766"]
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
            plan: {order: [B, A], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - *41
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:55.595087'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:55.716453'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:55.724321'", "'2026-12-31 19:10:55.724321'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:55.751975'", "'2026-12-31 19:10:55.751975'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *42
            - [&67 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&68 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&69 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &70 [*54, *35]
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744255.4539406, length: 0.3267703056335449}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-31 19:10:55.724321", "2026-12-31 19:10:55.724321"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-31 19:10:55.751975", "2026-12-31 19:10:55.751975"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:55.595087"]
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
            - *41
            - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:56.002026'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:10:56.011721'", "'2026-12-31 19:10:56.011721'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - *66
            - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:10:56.149431'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:10:56.196478'", "'2026-12-31 19:10:56.196478'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *42
            - *43
            - *44
            - [*67, 4]
            - [*68, 5]
            - [*69, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *70
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744255.859458, length: 0.38438892364501953}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-31 19:10:56.011721", "2026-12-31 19:10:56.011721"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-31 19:10:56.196478", "2026-12-31 19:10:56.196478"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:56.149431"]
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
          - {slot: A, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:11:12.735568'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "1", "'2026-12-31 19:11:12.762827'", "'2026-12-31 19:11:12.762827'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:12.735568'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744272.6166854, length: 0.32015490531921387}
            changes:
            - table: *15
              row: ["31", "1", "1", "2026-12-31 19:11:12.762827", "2026-12-31 19:11:12.762827"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:12.735568"]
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
          - *41
          - {slot: B, statement: {Sql: [['UPDATE "products" SET "stock" = $1, "updated_at" = $2 WHERE "products"."id" = $3', ["0", "'2026-12-31 19:11:13.124302'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "orders" ("product_id", "buyer", "created_at", "updated_at") VALUES ($1, $2, $3, $4) RETURNING "id"', ["1", "2", "'2026-12-31 19:11:13.142238'", "'2026-12-31 19:11:13.142238'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:13.124302'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          events: *71
          trace: *72
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798744272.9983017, length: 0.3132627010345459}
            changes:
            - table: *15
              row: ["32", "1", "2", "2026-12-31 19:11:13.142238", "2026-12-31 19:11:13.142238"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:13.124302"]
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
          - [*11, [&76 {file: ar.rb, line: 35, function: block in save, is_package: false}, &73 {file: ar.rb, line: 34, function: save, is_package: false}, &74 {file: ar.rb, line: 74, function: status_of, is_package: false}, &75 {file: ar.rb, line: 85, function: block in <main>, is_package: false}]]
          - [*50, [&77 {file: ar.rb, line: 38, function: block in save, is_package: false}, *73, *74, *75]]
          naming_table: [[3714387039, *76], [3714387039, *73], [3614538689, *77], [3614538689, *73]]
        fix: {Tried: [{ForUpdate: 3714387039}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
