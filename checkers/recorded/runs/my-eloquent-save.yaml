Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
        - &19 {slot: A, statement: &2 {Sql: [['select * from `products` where `products`.`id` = ? limit 1', ["1"]]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:17'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:17'", "'2026-12-31 19:11:17'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:17'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &32 [{id: &11 {actor: A, label: 690136467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &49 {actor: A, label: 1254462365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &34 [{id: &55 {actor: A, label: 2276692065, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&36 {id: &9 {actor: B, label: 690136467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &37 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &26 [&56 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744277.3200572, length: 0.44365596771240234}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:11:17.000000", "2026-12-31 19:11:17.000000"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:11:17.000000"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [24978, 27257, 27957, 28341, 33077, 33357, 33395, 33779, 34905, 37171, 37293, 38121, 38665, 39467, 39733, 40731, 42143, 42745, 43423, 45813, 45965, 46149]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &71 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &20 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:18'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:18'", "'2026-12-31 19:11:18'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &22 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:18'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: A, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &87
        - &75 [&40 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [&41 {id: &53 {actor: B, label: 1254462365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &79 [&42 {id: &54 {actor: B, label: 2276692065, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&43 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&44 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &45 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &88 [&47 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &46 {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &48 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798744277.8541307, length: 0.6312174797058105}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-31 19:11:18.000000", "2026-12-31 19:11:18.000000"]
            count: 1
          - &28
            table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:11:18.000000"]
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
        - &50 {slot: A, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:18'", "'2026-12-31 19:11:18'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *23
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *27
        logs: {}
        state:
          clock: {start: 1798744278.529765, length: 0.20074772834777832}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-31 19:11:18.000000", "2026-12-31 19:11:18.000000"]
            count: 1
          - *28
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
          - &29 {slot: A, statement: &52 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:19'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &30 {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:19'", "'2026-12-31 19:11:19'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - &31 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:19'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798744279.3867936, length: 0.3437540531158447}
            changes:
            - table: *15
              row: ["7", "1", "1", "2026-12-31 19:11:19.000000", "2026-12-31 19:11:19.000000"]
              count: 1
            - &38
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:19.000000"]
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
          - *29
          - *30
          - *31
          - *21
          - *23
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
          trace:
          - *32
          - *33
          - *34
          - [*35, 4]
          - [*36, 3]
          - *37
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798744279.7961495, length: 0.26842546463012695}
            changes:
            - table: *15
              row: ["8", "1", "1", "2026-12-31 19:11:19.000000", "2026-12-31 19:11:19.000000"]
              count: 1
            - *38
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
          - {slot: A, statement: {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:20'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:20'", "'2026-12-31 19:11:20'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:20'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798744280.1532075, length: 1.470369815826416}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-31 19:11:20.000000", "2026-12-31 19:11:20.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:20.000000"]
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
          - {slot: A, statement: {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:21'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:21'", "'2026-12-31 19:11:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:21'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798744281.722702, length: 0.25066328048706055}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-31 19:11:21.000000", "2026-12-31 19:11:21.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:21.000000"]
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
          plan: *39
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:22'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &51 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: B, statement: &58 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:22'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:22'", "'2026-12-31 19:11:22'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - *21
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*40, 1]
          - [*41, 2]
          - [*42, 3]
          - [*43, 4]
          - [*44, 0]
          - *45
          reached: 0
          exchanges: [*46, *47]
          endings: *48
          logs: {}
          state:
            clock: {start: 1798744282.0661721, length: 0.3341498374938965}
            changes:
            - table: *15
              row: ["11", "1", "2", "2026-12-31 19:11:22.000000", "2026-12-31 19:11:22.000000"]
              count: 1
            - &65
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:22.000000"]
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
            plan: &57 {order: [A, B], pauses: [*49], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *50
            - *51
            - {slot: B, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:19'", "'2026-12-31 19:11:19'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - *30
            - *21
            events: &61 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &62
            - *32
            - [&68 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&69 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&70 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &63 [*56, *47]
            endings: &64 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798744278.8524172, length: 0.4278872013092041}
              changes:
              - table: *15
                row: ["5", "1", "2", "2026-12-31 19:11:19.000000", "2026-12-31 19:11:19.000000"]
                count: 1
              - table: *15
                row: ["6", "1", "1", "2026-12-31 19:11:19.000000", "2026-12-31 19:11:19.000000"]
                count: 1
              - *28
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
          - plan: *57
            fault: null
            steps:
            - *19
            - {slot: A, statement: *58, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &67 {Written: {matched: 1, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *59
            - *60
            - *23
            - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:22'", "'2026-12-31 19:11:22'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: *61
            trace: *62
            reached: 1
            exchanges: *63
            endings: *64
            logs: {}
            state:
              clock: {start: 1798744282.4921374, length: 0.47028160095214844}
              changes:
              - table: *15
                row: ["12", "1", "2", "2026-12-31 19:11:22.000000", "2026-12-31 19:11:22.000000"]
                count: 1
              - table: *15
                row: ["13", "1", "1", "2026-12-31 19:11:22.000000", "2026-12-31 19:11:22.000000"]
                count: 1
              - *65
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
            - {slot: A, statement: &66 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:23'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:23'", "'2026-12-31 19:11:23'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - *51
            - {slot: B, statement: *66, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *67, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:23'", "'2026-12-31 19:11:23'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *33
            - *34
            - [*68, 4]
            - [*69, 5]
            - [*70, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *63
            endings: *64
            logs: {}
            state:
              clock: {start: 1798744283.0853617, length: 0.48567938804626465}
              changes:
              - table: *15
                row: ["14", "1", "1", "2026-12-31 19:11:23.000000", "2026-12-31 19:11:23.000000"]
                count: 1
              - table: *15
                row: ["15", "1", "2", "2026-12-31 19:11:23.000000", "2026-12-31 19:11:23.000000"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:23.000000"]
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
            plan: {order: [B, A], pauses: [*53], swaps_workers: false}
            fault: null
            steps:
            - *71
            - {slot: B, statement: &72 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:24'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *67, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *72, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:24'", "'2026-12-31 19:11:24'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - &76 {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:24'", "'2026-12-31 19:11:24'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *75
            - [&80 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&81 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&82 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &83 [*47, *56]
            endings: *64
            logs: {}
            state:
              clock: {start: 1798744284.238292, length: 0.30191946029663086}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-31 19:11:24.000000", "2026-12-31 19:11:24.000000"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-31 19:11:24.000000", "2026-12-31 19:11:24.000000"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:24.000000"]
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
            - *71
            - {slot: B, statement: *72, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *76
            - *74
            - *77
            - {slot: A, statement: {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:25'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:25'", "'2026-12-31 19:11:25'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *75
            - *78
            - *79
            - [*80, 4]
            - [*81, 5]
            - [*82, 3]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *83
            endings: *64
            logs: {}
            state:
              clock: {start: 1798744284.6448898, length: 0.5094246864318848}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-31 19:11:24.000000", "2026-12-31 19:11:24.000000"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-31 19:11:25.000000", "2026-12-31 19:11:25.000000"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:25.000000"]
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
          - {slot: A, statement: &84 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-31 19:11:31'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-31 19:11:31'", "'2026-12-31 19:11:31'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &85 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:31'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798744290.9844391, length: 0.3717515468597412}
            changes:
            - table: *15
              row: ["31", "1", "1", "2026-12-31 19:11:31.000000", "2026-12-31 19:11:31.000000"]
              count: 1
            - &89
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:31.000000"]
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
          plan: *39
          fault: null
          steps:
          - *71
          - {slot: B, statement: *84, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-31 19:11:31'", "'2026-12-31 19:11:31'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *85, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *73
          events: *86
          trace: *87
          reached: 0
          exchanges: *88
          endings: *48
          logs: {}
          state:
            clock: {start: 1798744291.4332645, length: 0.34978771209716797}
            changes:
            - table: *15
              row: ["32", "1", "2", "2026-12-31 19:11:31.000000", "2026-12-31 19:11:31.000000"]
              count: 1
            - *89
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
          traces: [[*11, [&92 {file: eloquent.php, line: 44, function: null, is_package: false}, &90 {file: eloquent.php, line: 43, function: save, is_package: false}, &91 {file: eloquent.php, line: 81, function: null, is_package: false}]], [*49, [&93 {file: eloquent.php, line: 49, function: null, is_package: false}, *90, *91]]]
          naming_table: [[690136467, *92], [1254462365, *93]]
        fix: {Tried: [{ForUpdate: 690136467}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
