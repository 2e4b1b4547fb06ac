Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &21 {slot: A, statement: &2 {Sql: [['select * from `products` where `products`.`id` = ? limit 1', ["1"]]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:20'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:20'", "'2026-12-29 22:19:20'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "<time>"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &44 [{id: &13 {actor: A, label: 690136467, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &73 [&45 {id: &25 {actor: A, label: 1254462365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&46 {id: &26 {actor: A, label: 2276692065, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&48 {id: &11 {actor: B, label: 690136467, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &49 [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&27 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798582760.3815858, length: 0.11875629425048828}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:19:20.000000", "2026-12-29 22:19:20.000000"]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:19:20.000000"]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [20245, 20268, 24660, 25434, 32895, 33865, 33977, 35451, 36511, 36983, 39377, 40013, 40335, 41699, 41909, 42247, 43819, 44543, 45081, 45381, 45435, 46859]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &28 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-29 22:19:20'", "'2026-12-29 22:19:20'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: A, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &107 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &108
        - &81 [&53 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &86 [&54 {id: &30 {actor: B, label: 1254462365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &87 [&55 {id: &31 {actor: B, label: 2276692065, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&56 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&57 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &58 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &59 [&32 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &60 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798582760.536536, length: 0.24288249015808105}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-29 22:19:20.000000", "2026-12-29 22:19:20.000000"]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *21
        - *22
        - *23
        - *24
        events: &92 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &93 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &94 [*27]
        endings: &95 {A: *16}
        logs: {}
        state:
          clock: {start: 1798582760.806083, length: 0.10491394996643066}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-29 22:19:20.000000", "2026-12-29 22:19:20.000000"]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *28
        - {slot: B, statement: &33 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:21'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &62 {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-29 22:19:21'", "'2026-12-29 22:19:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        events: &100 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &101 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &102 [*32]
        endings: &103 {B: *16}
        logs: {}
        state:
          clock: {start: 1798582760.939088, length: 0.11505532264709473}
          changes:
          - table: *17
            row: ["5", "1", "2", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
            count: 1
          - &40
            table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:19:21.000000"]
            count: 1
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &41
        - *21
        - &42 {slot: A, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:21'", "'2026-12-29 22:19:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        - *34
        - *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798582761.092671, length: 0.14686250686645508}
          changes:
          - table: *17
            row: ["6", "1", "1", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
            count: 1
          - *40
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *41
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582761.51869, length: 0.24958086013793945}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
              count: 1
            - *40
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *21
          - *34
          - *42
          - *43
          - *24
          - *35
          events: &50 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace: &51
          - *44
          - [*45, 2]
          - [*46, 3]
          - [*47, 4]
          - [*48, 1]
          - *49
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582761.797376, length: 0.14685344696044922}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
              count: 1
            - *40
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *21
          - {slot: A, statement: {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:22'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:22'", "'2026-12-29 22:19:22'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - *34
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582761.983648, length: 1.3193037509918213}
            changes:
            - table: *17
              row: ["11", "1", "1", "2026-12-29 22:19:22.000000", "2026-12-29 22:19:22.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:22.000000"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *21
          - *34
          - {slot: A, statement: &52 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:23'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &67 {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:23'", "'2026-12-29 22:19:23'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - *35
          events: *50
          trace: *51
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582763.3410397, length: 0.1340959072113037}
            changes:
            - table: *17
              row: ["12", "1", "1", "2026-12-29 22:19:23.000000", "2026-12-29 22:19:23.000000"]
              count: 1
            - &61
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:23.000000"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &66 {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-29 22:19:23'", "'2026-12-29 22:19:23'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['COMMIT ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*53, 1]
          - [*54, 2]
          - [*55, 3]
          - [*56, 4]
          - [*57, 0]
          - *58
          reached: 0
          exchanges: *59
          endings: *60
          logs: {}
          state:
            clock: {start: 1798582763.5046487, length: 0.13846397399902344}
            changes:
            - table: *17
              row: ["13", "1", "2", "2026-12-29 22:19:23.000000", "2026-12-29 22:19:23.000000"]
              count: 1
            - *61
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &63 {order: [A, B], pauses: [*25]}
            fault: null
            steps:
            - *21
            - {slot: A, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &64 {Written: {matched: 1, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *43
            - *24
            events: &68 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &69
            - *44
            - [&75 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&76 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&77 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &70 [*27, *32]
            endings: &71 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798582761.2573352, length: 0.23377227783203125}
              changes:
              - table: *17
                row: ["7", "1", "2", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
                count: 1
              - table: *17
                row: ["8", "1", "1", "2026-12-29 22:19:21.000000", "2026-12-29 22:19:21.000000"]
                count: 1
              - *40
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *63
            fault: null
            steps:
            - *21
            - {slot: A, statement: *52, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *64, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - {slot: B, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *66, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *67
            - *24
            events: *68
            trace: *69
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798582763.7225018, length: 0.25763678550720215}
              changes:
              - table: *17
                row: ["14", "1", "2", "2026-12-29 22:19:23.000000", "2026-12-29 22:19:23.000000"]
                count: 1
              - table: *17
                row: ["15", "1", "1", "2026-12-29 22:19:23.000000", "2026-12-29 22:19:23.000000"]
                count: 1
              - *61
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *21
            - {slot: A, statement: &72 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:24'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &78 {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:24'", "'2026-12-29 22:19:24'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *65
            - {slot: B, statement: *72, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *64, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &80 {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-29 22:19:24'", "'2026-12-29 22:19:24'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *44
            - *73
            - *74
            - [*75, 4]
            - [*76, 5]
            - [*77, 3]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798582764.006771, length: 0.1808156967163086}
              changes:
              - table: *17
                row: ["16", "1", "1", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - table: *17
                row: ["17", "1", "2", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - &82
                table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:24.000000"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30]}
            fault: null
            steps:
            - *28
            - {slot: B, statement: *72, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *64, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *72, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: A, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *79
            - &83 {slot: B, statement: *80, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *81
            - [&88 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&89 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&90 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &91 [*32, *27]
            endings: *71
            logs: {}
            state:
              clock: {start: 1798582764.2080684, length: 0.11986446380615234}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - *82
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12]}
            fault: null
            steps:
            - *28
            - {slot: B, statement: *72, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            - *29
            - *84
            - {slot: A, statement: *72, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *64, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *79
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *81
            - *86
            - *87
            - [*88, 4]
            - [*89, 5]
            - [*90, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *91
            endings: *71
            logs: {}
            state:
              clock: {start: 1798582764.3467095, length: 0.1795823574066162}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-29 22:19:24.000000", "2026-12-29 22:19:24.000000"]
                count: 1
              - *82
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
          - *21
          - &96 {slot: A, statement: &99 {Sql: [['update `products` set `stock` = ?, `products`.`updated_at` = ? where `id` = ?', ["0", "'2026-12-29 22:19:27'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &97 {slot: A, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "1", "'2026-12-29 22:19:27'", "'2026-12-29 22:19:27'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *92
          trace: *93
          reached: 0
          exchanges: *94
          endings: *95
          logs: {}
          state:
            clock: {start: 1798582767.0226805, length: 0.14731383323669434}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-29 22:19:27.000000", "2026-12-29 22:19:27.000000"]
              count: 1
            - &98
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:27.000000"]
              count: 1
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *21
          - *96
          - *97
          - *24
          - *34
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798582767.2055442, length: 0.24876713752746582}
            changes:
            - table: *17
              row: ["33", "1", "1", "2026-12-29 22:19:27.000000", "2026-12-29 22:19:27.000000"]
              count: 1
            - *98
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *28
          - &104 {slot: B, statement: *99, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &105 {slot: B, statement: {Sql: [['insert into `orders` (`product_id`, `buyer`, `updated_at`, `created_at`) values (?, ?, ?, ?)', ["1", "2", "'2026-12-29 22:19:27'", "'2026-12-29 22:19:27'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *100
          trace: *101
          reached: 0
          exchanges: *102
          endings: *103
          logs: {}
          state:
            clock: {start: 1798582767.499527, length: 0.1250143051147461}
            changes:
            - table: *17
              row: ["34", "1", "2", "2026-12-29 22:19:27.000000", "2026-12-29 22:19:27.000000"]
              count: 1
            - *98
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - *104
          - *105
          - *29
          - *106
          - *79
          events: *107
          trace: *108
          reached: 0
          exchanges: *59
          endings: *60
          logs: {}
          state:
            clock: {start: 1798582767.6589577, length: 0.18421387672424316}
            changes:
            - table: *17
              row: ["35", "1", "2", "2026-12-29 22:19:27.000000", "2026-12-29 22:19:27.000000"]
              count: 1
            - *98
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [{actor: A, label: 690136467, occurrence: 0}, [&109 {file: eloquent.php, line: 44, function: null, is_package: false}, &110 {file: eloquent.php, line: 43, function: null, is_package: false}, &111 {file: eloquent.php, line: 81, function: null, is_package: false}, *109, *110, *111]]
          - [{actor: A, label: 1254462365, occurrence: 0}, [&112 {file: eloquent.php, line: 49, function: null, is_package: false}, *110, *111, *112, *110, *111]]
          naming_table: [&113 [690136467, *109], *113, &114 [1254462365, *112], *114]
        fix: {Tried: [{ForUpdate: 690136467}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
