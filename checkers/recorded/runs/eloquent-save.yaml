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
        - &19 {slot: A, statement: &2 {Sql: [[select * from "products" where "products"."id" = $1 limit 1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:37'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:37'", "'2026-12-31 19:10:37'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:37'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &28 [{id: &11 {actor: A, label: 690136467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [&29 {id: &46 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [&30 {id: &52 {actor: A, label: 309694952, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&31 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&32 {id: &9 {actor: B, label: 690136467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &33 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&53 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744236.8369286, length: 0.7770519256591797}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:10:37", "2026-12-31 19:10:37"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:10:37"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12179, 18563, 21215, 28766, 33567, 33585, 34255, 34351, 35337, 36455, 36557, 38727, 41429, 42505, 42547, 42805, 43503, 45101, 45157, 46017, 46109, 46115]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &69 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:38'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:38'", "'2026-12-31 19:10:38'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:38'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &82 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &83
        - &73 [&37 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &76 [&38 {id: &50 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &77 [&39 {id: &51 {actor: B, label: 309694952, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&40 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&41 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &42 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &43 [&54 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &44 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798744237.666391, length: 1.048029899597168}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-31 19:10:38", "2026-12-31 19:10:38"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:10:38"]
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
        - &47 {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:39'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:39'", "'2026-12-31 19:10:39'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:39'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744238.765101, length: 0.7132472991943359}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-31 19:10:39", "2026-12-31 19:10:39"]
            count: 1
          - &55
            table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:10:39"]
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
          - {slot: A, statement: &48 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:40'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &49 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:40'", "'2026-12-31 19:10:40'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:40'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744240.3221989, length: 0.4630100727081299}
            changes:
            - table: *15
              row: ["7", "1", "1", "2026-12-31 19:10:40", "2026-12-31 19:10:40"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:40"]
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
          steps: &26
          - *19
          - {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:41'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:41'", "'2026-12-31 19:10:41'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:41'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744240.9388642, length: 0.42174434661865234}
            changes:
            - table: *15
              row: ["8", "1", "1", "2026-12-31 19:10:41", "2026-12-31 19:10:41"]
              count: 1
            - &27
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:41"]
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
          steps: *26
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744241.402311, length: 1.6355149745941162}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-31 19:10:41", "2026-12-31 19:10:41"]
              count: 1
            - *27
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &35 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:43'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: &36 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:43'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:43'", "'2026-12-31 19:10:43'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *28
          - [*29, 2]
          - [*30, 3]
          - [*31, 4]
          - [*32, 1]
          - *33
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744243.1019194, length: 0.3870983123779297}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-31 19:10:43", "2026-12-31 19:10:43"]
              count: 1
            - &45
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:43"]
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
          plan: *34
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:43'", "'2026-12-31 19:10:43'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*37, 1]
          - [*38, 2]
          - [*39, 3]
          - [*40, 4]
          - [*41, 0]
          - *42
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798744243.553677, length: 0.4698519706726074}
            changes:
            - table: *15
              row: ["11", "1", "2", "2026-12-31 19:10:43", "2026-12-31 19:10:43"]
              count: 1
            - *45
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
            plan: &56 {order: [A, B], pauses: [*46], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *47
            - &57 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:40'", "'2026-12-31 19:10:40'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - *49
            - *20
            events: &59 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &60
            - *28
            - [&66 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&67 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&68 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &61 [*53, *54]
            endings: &62 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798744239.5316942, length: 0.6949489116668701}
              changes:
              - table: *15
                row: ["5", "1", "2", "2026-12-31 19:10:40", "2026-12-31 19:10:40"]
                count: 1
              - table: *15
                row: ["6", "1", "1", "2026-12-31 19:10:40", "2026-12-31 19:10:40"]
                count: 1
              - *55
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
          - plan: *56
            fault: null
            steps:
            - *19
            - {slot: A, statement: &58 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:44'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - {slot: B, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:44'", "'2026-12-31 19:10:44'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:44'", "'2026-12-31 19:10:44'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: *59
            trace: *60
            reached: 1
            exchanges: *61
            endings: *62
            logs: {}
            state:
              clock: {start: 1798744244.0658848, length: 0.7833678722381592}
              changes:
              - table: *15
                row: ["12", "1", "2", "2026-12-31 19:10:44", "2026-12-31 19:10:44"]
                count: 1
              - table: *15
                row: ["13", "1", "1", "2026-12-31 19:10:44", "2026-12-31 19:10:44"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:44"]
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
            - {slot: A, statement: &63 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:45'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:45'", "'2026-12-31 19:10:45'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *57
            - {slot: B, statement: *63, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:45'", "'2026-12-31 19:10:45'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *28
            - *64
            - *65
            - [*66, 4]
            - [*67, 5]
            - [*68, 3]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *61
            endings: *62
            logs: {}
            state:
              clock: {start: 1798744244.94635, length: 0.6782710552215576}
              changes:
              - table: *15
                row: ["14", "1", "1", "2026-12-31 19:10:45", "2026-12-31 19:10:45"]
                count: 1
              - table: *15
                row: ["15", "1", "2", "2026-12-31 19:10:45", "2026-12-31 19:10:45"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:45"]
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
            plan: {order: [B, A], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *69
            - {slot: B, statement: &70 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:46'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:46'", "'2026-12-31 19:10:46'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:46'", "'2026-12-31 19:10:46'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *73
            - [&78 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&79 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&80 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &81 [*54, *53]
            endings: *62
            logs: {}
            state:
              clock: {start: 1798744246.4124691, length: 0.4428255558013916}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-31 19:10:46", "2026-12-31 19:10:46"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-31 19:10:46", "2026-12-31 19:10:46"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:46"]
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
            - *69
            - {slot: B, statement: &75 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:47'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:47'", "'2026-12-31 19:10:47'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            - *74
            - {slot: A, statement: *75, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:47'", "'2026-12-31 19:10:47'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *73
            - *76
            - *77
            - [*78, 4]
            - [*79, 5]
            - [*80, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *81
            endings: *62
            logs: {}
            state:
              clock: {start: 1798744246.8895988, length: 0.650888204574585}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-31 19:10:47", "2026-12-31 19:10:47"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-31 19:10:47", "2026-12-31 19:10:47"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:10:47"]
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
          - {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:54'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-31 19:10:54'", "'2026-12-31 19:10:54'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:54'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744254.6014938, length: 0.6560039520263672}
            changes:
            - table: *15
              row: ["31", "1", "1", "2026-12-31 19:10:54", "2026-12-31 19:10:54"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:54"]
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
          plan: *34
          fault: null
          steps:
          - *69
          - {slot: B, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-31 19:10:55'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-31 19:10:55'", "'2026-12-31 19:10:55'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *72
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:10:55'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          events: *82
          trace: *83
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798744255.3054676, length: 0.667374849319458}
            changes:
            - table: *15
              row: ["32", "1", "2", "2026-12-31 19:10:55", "2026-12-31 19:10:55"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:10:55"]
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
          traces: [[*11, [&86 {file: eloquent.php, line: 44, function: null, is_package: false}, &84 {file: eloquent.php, line: 43, function: save, is_package: false}, &85 {file: eloquent.php, line: 81, function: null, is_package: false}]], [*46, [&87 {file: eloquent.php, line: 49, function: null, is_package: false}, *84, *85]]]
          naming_table: [[690136467, *86], [4083464387, *87]]
        fix: {Tried: [{ForUpdate: 690136467}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
