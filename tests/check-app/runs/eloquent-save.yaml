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
        - &18 {slot: A, statement: &2 {Sql: [[select * from "products" where "products"."id" = $1 limit 1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:38'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:38'", "'2026-12-29 22:20:38'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:38'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &43 [&50 {id: &11 {actor: A, label: 690136467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [&51 {id: &21 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&45 {id: &22 {actor: A, label: 309694952, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&46 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&47 {id: &9 {actor: B, label: 690136467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &48 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&23 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798582838.616999, length: 0.3225123882293701}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:20:38", "2026-12-29 22:20:38"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:20:38"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [22816, 23371, 25822, 26394, 33209, 35595, 36601, 37151, 37175, 37365, 38369, 38403, 38749, 39955, 40255, 40479, 40827, 41209, 45015, 45487, 45985, 46347]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &25 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &19 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:39'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:39'", "'2026-12-29 22:20:39'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &34 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:39'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &58
        - &79 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &85 [{id: &29 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &86 [{id: &30 {actor: B, label: 309694952, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &59 [&31 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &60 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798582838.9592876, length: 0.42681384086608887}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-29 22:20:39", "2026-12-29 22:20:39"]
            count: 1
          - &24
            table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:20:39"]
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
        - &32 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:39'", "'2026-12-29 22:20:39'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        events: &91 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &92 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &93 [*23]
        endings: &94 {A: *14}
        logs: {}
        state:
          clock: {start: 1798582839.4056833, length: 0.16812968254089355}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-29 22:20:39", "2026-12-29 22:20:39"]
            count: 1
          - *24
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
        - *25
        - *26
        - *27
        - *28
        events: &98 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &99 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &100 [*31]
        endings: &101 {B: *14}
        logs: {}
        state:
          clock: {start: 1798582839.590971, length: 0.17963910102844238}
          changes:
          - table: *15
            row: ["5", "1", "2", "2026-12-29 22:20:39", "2026-12-29 22:20:39"]
            count: 1
          - *24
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
        - *32
        - *33
        - *20
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798582839.8008802, length: 0.2271108627319336}
          changes:
          - table: *15
            row: ["6", "1", "1", "2026-12-29 22:20:39", "2026-12-29 22:20:39"]
            count: 1
          - *24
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
          - &40 {slot: A, statement: &62 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:40'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &42 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:40'", "'2026-12-29 22:20:40'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - &41 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:40'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582840.3420632, length: 0.4260680675506592}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-29 22:20:40", "2026-12-29 22:20:40"]
              count: 1
            - &49
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:40"]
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
          - *40
          - *41
          - *42
          - *20
          - *35
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
          trace:
          - *43
          - *44
          - &52 [*45, 3]
          - &53 [*46, 4]
          - [*47, 2]
          - *48
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582840.7919586, length: 0.25733089447021484}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-29 22:20:40", "2026-12-29 22:20:40"]
              count: 1
            - *49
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
          - {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:41'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:41'", "'2026-12-29 22:20:41'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:41'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582841.0696406, length: 1.473611831665039}
            changes:
            - table: *15
              row: ["11", "1", "1", "2026-12-29 22:20:41", "2026-12-29 22:20:41"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:41"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &55 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:42'"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: &54 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:42'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:42'", "'2026-12-29 22:20:42'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*50, 1]
          - [*51, 2]
          - *52
          - *53
          - [*47, 0]
          - *48
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582842.5630188, length: 0.24430060386657715}
            changes:
            - table: *15
              row: ["12", "1", "1", "2026-12-29 22:20:42", "2026-12-29 22:20:42"]
              count: 1
            - &61
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:42"]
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
          - *25
          - {slot: B, statement: *54, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:42'", "'2026-12-29 22:20:42'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *55, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          events: *57
          trace: *58
          reached: 0
          exchanges: *59
          endings: *60
          logs: {}
          state:
            clock: {start: 1798582842.8319802, length: 0.232130765914917}
            changes:
            - table: *15
              row: ["13", "1", "2", "2026-12-29 22:20:42", "2026-12-29 22:20:42"]
              count: 1
            - *61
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
            plan: &63 {order: [A, B], pauses: [*21]}
            fault: null
            steps:
            - *18
            - *40
            - &64 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:40'", "'2026-12-29 22:20:40'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *42
            - *20
            events: &66 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &67
            - *43
            - [&75 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&76 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&77 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &68 [*23, *31]
            endings: &69 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798582840.0426993, length: 0.2283940315246582}
              changes:
              - table: *15
                row: ["7", "1", "2", "2026-12-29 22:20:40", "2026-12-29 22:20:40"]
                count: 1
              - table: *15
                row: ["8", "1", "1", "2026-12-29 22:20:40", "2026-12-29 22:20:40"]
                count: 1
              - *49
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
          - plan: *63
            fault: null
            steps:
            - *18
            - &70 {slot: A, statement: &65 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:43'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - &72 {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:43'", "'2026-12-29 22:20:43'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - &71 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:43'", "'2026-12-29 22:20:43'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: *66
            trace: *67
            reached: 1
            exchanges: *68
            endings: *69
            logs: {}
            state:
              clock: {start: 1798582843.0878274, length: 0.3183419704437256}
              changes:
              - table: *15
                row: ["14", "1", "2", "2026-12-29 22:20:43", "2026-12-29 22:20:43"]
                count: 1
              - table: *15
                row: ["15", "1", "1", "2026-12-29 22:20:43", "2026-12-29 22:20:43"]
                count: 1
              - &78
                table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:43"]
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
            - *70
            - *71
            - *20
            - *64
            - *72
            - *73
            - *35
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *43
            - *44
            - *74
            - [*75, 4]
            - [*76, 5]
            - [*77, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *68
            endings: *69
            logs: {}
            state:
              clock: {start: 1798582843.4220104, length: 0.3664088249206543}
              changes:
              - table: *15
                row: ["16", "1", "1", "2026-12-29 22:20:43", "2026-12-29 22:20:43"]
                count: 1
              - table: *15
                row: ["17", "1", "2", "2026-12-29 22:20:43", "2026-12-29 22:20:43"]
                count: 1
              - *78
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
            plan: {order: [B, A], pauses: [*29]}
            fault: null
            steps:
            - *25
            - {slot: B, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: A, statement: &80 {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:44'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:44'", "'2026-12-29 22:20:44'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - &81 {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:44'", "'2026-12-29 22:20:44'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *79
            - [&87 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&88 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&89 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &90 [*31, *23]
            endings: *69
            logs: {}
            state:
              clock: {start: 1798582843.8114674, length: 0.28304147720336914}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-29 22:20:44", "2026-12-29 22:20:44"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-29 22:20:44", "2026-12-29 22:20:44"]
                count: 1
              - *78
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
            - *25
            - {slot: B, statement: *80, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *28
            - *82
            - *83
            - *84
            - *56
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *79
            - *85
            - *86
            - [*87, 4]
            - [*88, 5]
            - [*89, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *90
            endings: *69
            logs: {}
            state:
              clock: {start: 1798582844.1173244, length: 0.3464202880859375}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-29 22:20:44", "2026-12-29 22:20:44"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-29 22:20:44", "2026-12-29 22:20:44"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:20:44"]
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
          - &95 {slot: A, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:46'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &96 {slot: A, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "1", "'2026-12-29 22:20:46'", "'2026-12-29 22:20:46'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *91
          trace: *92
          reached: 0
          exchanges: *93
          endings: *94
          logs: {}
          state:
            clock: {start: 1798582846.6847277, length: 0.10287165641784668}
            changes:
            - table: *15
              row: ["32", "1", "1", "2026-12-29 22:20:46", "2026-12-29 22:20:46"]
              count: 1
            - &97
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:46"]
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
          - *95
          - *96
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:46'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582846.801777, length: 0.21583318710327148}
            changes:
            - table: *15
              row: ["33", "1", "1", "2026-12-29 22:20:46", "2026-12-29 22:20:46"]
              count: 1
            - *97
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
          - *25
          - &102 {slot: B, statement: {Sql: [['update "products" set "stock" = $1, "updated_at" = $2 where "id" = $3', ["0", "'2026-12-29 22:20:47'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &103 {slot: B, statement: {Sql: [['insert into "orders" ("product_id", "buyer", "updated_at", "created_at") values ($1, $2, $3, $4) returning "id"', ["1", "2", "'2026-12-29 22:20:47'", "'2026-12-29 22:20:47'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *98
          trace: *99
          reached: 0
          exchanges: *100
          endings: *101
          logs: {}
          state:
            clock: {start: 1798582847.0331144, length: 0.14465951919555664}
            changes:
            - table: *15
              row: ["34", "1", "2", "2026-12-29 22:20:47", "2026-12-29 22:20:47"]
              count: 1
            - &104
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:20:47"]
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
          - *25
          - *102
          - *103
          - *28
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:20:47'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          events: *57
          trace: *58
          reached: 0
          exchanges: *59
          endings: *60
          logs: {}
          state:
            clock: {start: 1798582847.1981847, length: 0.2037663459777832}
            changes:
            - table: *15
              row: ["35", "1", "2", "2026-12-29 22:20:47", "2026-12-29 22:20:47"]
              count: 1
            - *104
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
          - [{actor: A, label: 690136467, occurrence: 0}, [&105 {file: eloquent.php, line: 44, function: null, is_package: false}, &106 {file: eloquent.php, line: 43, function: null, is_package: false}, &107 {file: eloquent.php, line: 81, function: null, is_package: false}, *105, *106, *107]]
          - [{actor: A, label: 4083464387, occurrence: 0}, [&108 {file: eloquent.php, line: 49, function: null, is_package: false}, *106, *107, *108, *106, *107]]
          naming_table: [&109 [690136467, *105], *109, &110 [4083464387, *108], *110]
        fix: {Tried: [{ForUpdate: 690136467}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
