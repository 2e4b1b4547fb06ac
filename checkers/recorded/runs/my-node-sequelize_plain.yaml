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
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &22 {slot: A, statement: &2 {Sql: [['SELECT `id`, `stock`, `created_at` AS `createdAt`, `updated_at` AS `updatedAt` FROM `products` AS `product` WHERE `product`.`id` = 1;', []]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:02'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:02'", "'2026-12-31 19:09:02'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:02.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &26
        - &32 [{id: &13 {actor: A, label: 3977711817, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [&33 {id: &54 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &40 [&34 {id: &60 {actor: A, label: 3733343127, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&36 {id: &11 {actor: B, label: 3977711817, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &37 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [&61 {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744142.5468202, length: 0.26155853271484375}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", null, "1", "2026-12-31 19:09:02.000000", "2026-12-31 19:09:02.000000"]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:09:02.000000"]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [25299, 26971, 28471, 28870, 32853, 32973, 33491, 35139, 35917, 36817, 37877, 38289, 38601, 39211, 41247, 44377, 44631, 44953, 45543, 46457, 46571, 46809]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &43 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &56 {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-31 19:09:03'", "'2026-12-31 19:09:03'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &91 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &92
        - &46 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &83 [&47 {id: &58 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &84 [&48 {id: &59 {actor: B, label: 3733343127, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&49 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&50 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &51 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &52 [&62 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &53 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744142.8610122, length: 0.28334784507751465}
          changes:
          - table: *17
            row: ["3", null, "2", "2026-12-31 19:09:03.000000", "2026-12-31 19:09:03.000000"]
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
      - plan: *21
        fault: null
        steps:
        - *22
        - {slot: A, statement: &55 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:03'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:03'", "'2026-12-31 19:09:03'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *23
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:03.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798744143.1716115, length: 0.19449424743652344}
          changes:
          - table: *17
            row: ["4", null, "1", "2026-12-31 19:09:03.000000", "2026-12-31 19:09:03.000000"]
            count: 1
          - &63
            table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:09:03.000000"]
            count: 1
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
          plan: *21
          fault: null
          steps:
          - *22
          - &30 {slot: A, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:04'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &31 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:04'", "'2026-12-31 19:09:04'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - &29 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:04.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744144.213266, length: 0.3527684211730957}
            changes:
            - table: *17
              row: ["7", null, "1", "2026-12-31 19:09:04.000000", "2026-12-31 19:09:04.000000"]
              count: 1
            - &38
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:09:04.000000"]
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
          plan: *21
          fault: null
          steps:
          - *22
          - *29
          - *30
          - *31
          - *23
          - *24
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *32
          - [*33, 2]
          - [*34, 3]
          - &41 [*35, 4]
          - [*36, 1]
          - *37
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744144.6893086, length: 0.24689102172851562}
            changes:
            - table: *17
              row: ["8", null, "1", "2026-12-31 19:09:04.000000", "2026-12-31 19:09:04.000000"]
              count: 1
            - *38
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:05'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:05'", "'2026-12-31 19:09:05'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:05.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744145.043492, length: 1.4370667934417725}
            changes:
            - table: *17
              row: ["9", null, "1", "2026-12-31 19:09:05.000000", "2026-12-31 19:09:05.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:09:05.000000"]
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
          plan: *21
          fault: null
          steps:
          - *22
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:06'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:06'", "'2026-12-31 19:09:06'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:06.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - *24
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
          trace:
          - *32
          - *39
          - *40
          - *41
          - [*36, 3]
          - *37
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744146.5917885, length: 0.37099671363830566}
            changes:
            - table: *17
              row: ["10", null, "1", "2026-12-31 19:09:06.000000", "2026-12-31 19:09:06.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:09:06.000000"]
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
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:07.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &65 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:07'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &68 {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-31 19:09:07'", "'2026-12-31 19:09:07'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
          trace:
          - *46
          - [*47, 2]
          - [*48, 3]
          - [*49, 4]
          - [*50, 1]
          - *51
          reached: 0
          exchanges: *52
          endings: *53
          logs: {}
          state:
            clock: {start: 1798744147.047914, length: 0.2959578037261963}
            changes:
            - table: *17
              row: ["11", null, "2", "2026-12-31 19:09:07.000000", "2026-12-31 19:09:07.000000"]
              count: 1
            - &73
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:09:07.000000"]
              count: 1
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
            plan: &64 {order: [A, B], pauses: [*54], swaps_workers: false}
            fault: null
            steps:
            - *22
            - {slot: A, statement: *55, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &66 {Written: {matched: 1, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *56, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *57
            - *23
            events: &69 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &70
            - *32
            - [&75 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&76 {id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&77 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &71 [*61, *62]
            endings: &72 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744143.454129, length: 0.1804201602935791}
              changes:
              - table: *17
                row: ["5", null, "2", "2026-12-31 19:09:03.000000", "2026-12-31 19:09:03.000000"]
                count: 1
              - table: *17
                row: ["6", null, "1", "2026-12-31 19:09:03.000000", "2026-12-31 19:09:03.000000"]
                count: 1
              - *63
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
          - plan: *64
            fault: null
            steps:
            - *22
            - {slot: A, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *66, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - &74 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:07'", "'2026-12-31 19:09:07'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            events: *69
            trace: *70
            reached: 1
            exchanges: *71
            endings: *72
            logs: {}
            state:
              clock: {start: 1798744147.4157946, length: 0.2718369960784912}
              changes:
              - table: *17
                row: ["12", null, "2", "2026-12-31 19:09:07.000000", "2026-12-31 19:09:07.000000"]
                count: 1
              - table: *17
                row: ["13", null, "1", "2026-12-31 19:09:07.000000", "2026-12-31 19:09:07.000000"]
                count: 1
              - *73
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
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *22
            - {slot: A, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - *23
            - *67
            - {slot: B, statement: &78 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:08'", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &79 {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-31 19:09:08'", "'2026-12-31 19:09:08'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *39
            - *40
            - [*75, 4]
            - [*76, 5]
            - [*77, 3]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *71
            endings: *72
            logs: {}
            state:
              clock: {start: 1798744147.7469256, length: 0.4133017063140869}
              changes:
              - table: *17
                row: ["14", null, "1", "2026-12-31 19:09:07.000000", "2026-12-31 19:09:07.000000"]
                count: 1
              - table: *17
                row: ["15", null, "2", "2026-12-31 19:09:08.000000", "2026-12-31 19:09:08.000000"]
                count: 1
              - &80
                table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:09:08.000000"]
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
            plan: {order: [B, A], pauses: [*58], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: B, statement: *78, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *66, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:08'", "'2026-12-31 19:09:08'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - {slot: B, statement: *79, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *46
            - [&85 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&86 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *58, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&87 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &88 [*62, *61]
            endings: *72
            logs: {}
            state:
              clock: {start: 1798744148.7148042, length: 0.25078320503234863}
              changes:
              - table: *17
                row: ["18", null, "1", "2026-12-31 19:09:08.000000", "2026-12-31 19:09:08.000000"]
                count: 1
              - table: *17
                row: ["19", null, "2", "2026-12-31 19:09:08.000000", "2026-12-31 19:09:08.000000"]
                count: 1
              - *80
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: B, statement: &82 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:09'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-31 19:09:09'", "'2026-12-31 19:09:09'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *81
            - {slot: A, statement: *82, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *66, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:09'", "'2026-12-31 19:09:09'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *46
            - *83
            - *84
            - [*85, 4]
            - [*86, 5]
            - [*87, 3]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *88
            endings: *72
            logs: {}
            state:
              clock: {start: 1798744149.0307193, length: 0.5251617431640625}
              changes:
              - table: *17
                row: ["20", null, "2", "2026-12-31 19:09:09.000000", "2026-12-31 19:09:09.000000"]
                count: 1
              - table: *17
                row: ["21", null, "1", "2026-12-31 19:09:09.000000", "2026-12-31 19:09:09.000000"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:09:09.000000"]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *21
          fault: null
          steps:
          - *22
          - {slot: A, statement: &89 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-31 19:09:21'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-31 19:09:21'", "'2026-12-31 19:09:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *23
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &90 {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-31 19:09:21.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744161.4372733, length: 0.3018794059753418}
            changes:
            - table: *17
              row: ["32", null, "1", "2026-12-31 19:09:21.000000", "2026-12-31 19:09:21.000000"]
              count: 1
            - &93
              table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:09:21.000000"]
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
          plan: *42
          fault: null
          steps:
          - *43
          - {slot: B, statement: *89, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-31 19:09:21'", "'2026-12-31 19:09:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *90, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *91
          trace: *92
          reached: 0
          exchanges: *52
          endings: *53
          logs: {}
          state:
            clock: {start: 1798744161.8041034, length: 0.24605774879455566}
            changes:
            - table: *17
              row: ["33", null, "2", "2026-12-31 19:09:21.000000", "2026-12-31 19:09:21.000000"]
              count: 1
            - *93
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 3977711817}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  independent: []
  aborted: null
