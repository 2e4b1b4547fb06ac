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
        steps: &35
        - &21 {slot: A, statement: &2 {Sql: [['SELECT `id`, `stock`, `created_at` AS `createdAt`, `updated_at` AS `updatedAt` FROM `products` AS `product` WHERE `product`.`id` = 1;', []]]}, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, createdAt, updatedAt], first: ["1", "1", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:14'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:14'", "'2026-12-29 22:27:14'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:14.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &44 [{id: &13 {actor: A, label: 3977711817, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &76 [&45 {id: &25 {actor: A, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &77 [&46 {id: &26 {actor: A, label: 3733343127, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&48 {id: &11 {actor: B, label: 3977711817, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &49 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&27 {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583234.1244025, length: 0.18198895454406738}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", null, "1", "2026-12-29 22:27:14.000000", "2026-12-29 22:27:14.000000"]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:27:14.000000"]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [19121, 19951, 21989, 26951, 33031, 33721, 34705, 36121, 37133, 37631, 37813, 38097, 38245, 38409, 38465, 38509, 38965, 39591, 39739, 41317, 42287, 44835]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &28 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-29 22:27:14'", "'2026-12-29 22:27:14'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &105 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &106
        - &55 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &85 [&56 {id: &32 {actor: B, label: 4083464387, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &86 [&57 {id: &33 {actor: B, label: 3733343127, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&58 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&59 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &60 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &61 [&34 {slot: B, request: 'GET /sequelize_plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /sequelize_plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &62 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798583234.332134, length: 0.1590280532836914}
          changes:
          - table: *17
            row: ["3", null, "2", "2026-12-29 22:27:14.000000", "2026-12-29 22:27:14.000000"]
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
          clock: {start: 1798583234.5109801, length: 0.05969834327697754}
          changes:
          - table: *17
            row: ["4", null, "1", "2026-12-29 22:27:14.000000", "2026-12-29 22:27:14.000000"]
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
        - *29
        - *30
        - *31
        events: &99 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &100 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &101 [*34]
        endings: &102 {B: *16}
        logs: {}
        state:
          clock: {start: 1798583234.5919287, length: 0.1347336769104004}
          changes:
          - table: *17
            row: ["5", null, "2", "2026-12-29 22:27:14.000000", "2026-12-29 22:27:14.000000"]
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
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798583234.750695, length: 0.14935016632080078}
          changes:
          - table: *17
            row: ["6", null, "1", "2026-12-29 22:27:14.000000", "2026-12-29 22:27:14.000000"]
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
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &51
          - *21
          - &42 {slot: A, statement: &63 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:15'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &43 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:15'", "'2026-12-29 22:27:15'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - &41 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:15.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583235.096571, length: 0.1957235336303711}
            changes:
            - table: *17
              row: ["9", null, "1", "2026-12-29 22:27:15.000000", "2026-12-29 22:27:15.000000"]
              count: 1
            - &50
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:27:15.000000"]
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
          - *41
          - *42
          - *43
          - *24
          - *40
          events: &52 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace: &53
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
            clock: {start: 1798583235.3102636, length: 0.08466243743896484}
            changes:
            - table: *17
              row: ["10", null, "1", "2026-12-29 22:27:15.000000", "2026-12-29 22:27:15.000000"]
              count: 1
            - *50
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
          steps: *51
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583235.4154892, length: 1.2545065879821777}
            changes:
            - table: *17
              row: ["11", null, "1", "2026-12-29 22:27:15.000000", "2026-12-29 22:27:15.000000"]
              count: 1
            - *50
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
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:16.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:16'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:16'", "'2026-12-29 22:27:16'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - *40
          events: *52
          trace: *53
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583236.7048323, length: 0.24363303184509277}
            changes:
            - table: *17
              row: ["12", null, "1", "2026-12-29 22:27:16.000000", "2026-12-29 22:27:16.000000"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:27:16.000000"]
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
          - *28
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:17.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &65 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:17'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: &67 {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-29 22:27:17'", "'2026-12-29 22:27:17'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *54
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
          trace:
          - *55
          - [*56, 2]
          - [*57, 3]
          - [*58, 4]
          - [*59, 1]
          - *60
          reached: 0
          exchanges: *61
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583236.9827406, length: 0.11131739616394043}
            changes:
            - table: *17
              row: ["13", null, "2", "2026-12-29 22:27:17.000000", "2026-12-29 22:27:17.000000"]
              count: 1
            - &72
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:27:17.000000"]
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
            plan: &64 {order: [A, B], pauses: [*25]}
            fault: null
            steps:
            - *21
            - *22
            - &66 {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *63, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-29 22:27:15'", "'2026-12-29 22:27:15'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *43
            - *24
            events: &68 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &69
            - *44
            - [&78 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&79 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&80 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &70 [*27, *34]
            endings: &71 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798583234.9303455, length: 0.14771056175231934}
              changes:
              - table: *17
                row: ["7", null, "2", "2026-12-29 22:27:15.000000", "2026-12-29 22:27:15.000000"]
                count: 1
              - table: *17
                row: ["8", null, "1", "2026-12-29 22:27:15.000000", "2026-12-29 22:27:15.000000"]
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
          number: 1
          replays:
          - plan: *64
            fault: null
            steps:
            - *21
            - {slot: A, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &74 {Written: {matched: 1, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &75 {slot: B, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - &73 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:17'", "'2026-12-29 22:27:17'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: *68
            trace: *69
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798583237.1307063, length: 0.36374783515930176}
              changes:
              - table: *17
                row: ["14", null, "2", "2026-12-29 22:27:17.000000", "2026-12-29 22:27:17.000000"]
                count: 1
              - table: *17
                row: ["15", null, "1", "2026-12-29 22:27:17.000000", "2026-12-29 22:27:17.000000"]
                count: 1
              - *72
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
            - {slot: A, statement: *65, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *24
            - *66
            - {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *74, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *44
            - *76
            - *77
            - [*78, 4]
            - [*79, 5]
            - [*80, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798583237.561101, length: 0.44605588912963867}
              changes:
              - table: *17
                row: ["16", null, "1", "2026-12-29 22:27:17.000000", "2026-12-29 22:27:17.000000"]
                count: 1
              - table: *17
                row: ["17", null, "2", "2026-12-29 22:27:17.000000", "2026-12-29 22:27:17.000000"]
                count: 1
              - *72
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
            plan: {order: [B, A], pauses: [*32]}
            fault: null
            steps:
            - *28
            - {slot: B, statement: &81 {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:18'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *74, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *81, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:18'", "'2026-12-29 22:27:18'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - &82 {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-29 22:27:18'", "'2026-12-29 22:27:18'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *55
            - [&87 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&88 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&89 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &90 [*34, *27]
            endings: *71
            logs: {}
            state:
              clock: {start: 1798583238.0222623, length: 0.28234052658081055}
              changes:
              - table: *17
                row: ["18", null, "1", "2026-12-29 22:27:18.000000", "2026-12-29 22:27:18.000000"]
                count: 1
              - table: *17
                row: ["19", null, "2", "2026-12-29 22:27:18.000000", "2026-12-29 22:27:18.000000"]
                count: 1
              - &91
                table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:27:18.000000"]
                count: 1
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
            - {slot: B, statement: *81, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *82
            - *31
            - *83
            - {slot: A, statement: *81, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *74, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *84
            - *54
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *55
            - *85
            - *86
            - [*87, 4]
            - [*88, 5]
            - [*89, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *90
            endings: *71
            logs: {}
            state:
              clock: {start: 1798583238.3468742, length: 0.2925543785095215}
              changes:
              - table: *17
                row: ["20", null, "2", "2026-12-29 22:27:18.000000", "2026-12-29 22:27:18.000000"]
                count: 1
              - table: *17
                row: ["21", null, "1", "2026-12-29 22:27:18.000000", "2026-12-29 22:27:18.000000"]
                count: 1
              - *91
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
          - &96 {slot: A, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:20'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &97 {slot: A, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["1", "'2026-12-29 22:27:20'", "'2026-12-29 22:27:20'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *92
          trace: *93
          reached: 0
          exchanges: *94
          endings: *95
          logs: {}
          state:
            clock: {start: 1798583240.766837, length: 0.11324167251586914}
            changes:
            - table: *17
              row: ["32", null, "1", "2026-12-29 22:27:20.000000", "2026-12-29 22:27:20.000000"]
              count: 1
            - &98
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:27:20.000000"]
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
          - {slot: B, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:20.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583240.9191175, length: 0.13453030586242676}
            changes:
            - table: *17
              row: ["33", null, "1", "2026-12-29 22:27:20.000000", "2026-12-29 22:27:20.000000"]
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
          - &103 {slot: B, statement: {Sql: [['UPDATE `products` SET `stock`=?,`updated_at`=? WHERE `id` = ?', ["0", "'2026-12-29 22:27:21'", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &104 {slot: B, statement: {Sql: [['INSERT INTO `orders` (`id`,`buyer`,`created_at`,`updated_at`) VALUES (DEFAULT,?,?,?);', ["2", "'2026-12-29 22:27:21'", "'2026-12-29 22:27:21'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          events: *99
          trace: *100
          reached: 0
          exchanges: *101
          endings: *102
          logs: {}
          state:
            clock: {start: 1798583241.0861845, length: 0.09550261497497559}
            changes:
            - table: *17
              row: ["34", null, "2", "2026-12-29 22:27:21.000000", "2026-12-29 22:27:21.000000"]
              count: 1
            - &107
              table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:27:21.000000"]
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
          - *28
          - *103
          - *104
          - *31
          - {slot: A, statement: *2, preamble: [START TRANSACTION], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", 'NULL', "'2026-12-29 22:27:21.000000'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          events: *105
          trace: *106
          reached: 0
          exchanges: *61
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583241.2212987, length: 0.2720797061920166}
            changes:
            - table: *17
              row: ["35", null, "2", "2026-12-29 22:27:21.000000", "2026-12-29 22:27:21.000000"]
              count: 1
            - *107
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
  aborted: null
