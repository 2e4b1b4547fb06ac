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
        - &18 {slot: A, statement: &2 {Sql: [[SELECT `products`.* FROM `products` WHERE `products`.`id` = 1 LIMIT 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:03.485073'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:03.489686'', ''2026-12-29 22:19:03.489686'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:03.485073'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &30
        - &33 [{id: &11 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [&39 {id: &20 {actor: A, label: 404522137, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [&35 {id: &21 {actor: A, label: 4154577891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: &9 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &31 [&22 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &32 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798582743.4471784, length: 0.09301495552062988}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:19:03.489686", "2026-12-29 22:19:03.489686"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-29 22:19:03.485073"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [14821, 21760, 22155, 24967, 32965, 33785, 33889, 34495, 35401, 35443, 35583, 37027, 37491, 40109, 40145, 40819, 41199, 43141, 43187, 44883, 46141, 46809]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &23 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:03.590108'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:03.609203'', ''2026-12-29 22:19:03.609203'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:03.590108'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &77 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &78
        - &61 [&42 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [&43 {id: &25 {actor: B, label: 404522137, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [&44 {id: &26 {actor: B, label: 4154577891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &47 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &48 [&27 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &49 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798582743.5599766, length: 0.10260438919067383}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-29 22:19:03.609203", "2026-12-29 22:19:03.609203"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:19:03.590108"]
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
        - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:03.708238'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:03.710349'', ''2026-12-29 22:19:03.710349'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: &69 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &70 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &71 [*22]
        endings: &72 {A: *14}
        logs: {}
        state:
          clock: {start: 1798582743.6765378, length: 0.045012712478637695}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-29 22:19:03.710349", "2026-12-29 22:19:03.710349"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:19:03.708238"]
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
        - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:03.783270'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:03.789213'', ''2026-12-29 22:19:03.789213'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: &73 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &74 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &75 [*27]
        endings: &76 {B: *14}
        logs: {}
        state:
          clock: {start: 1798582743.7370062, length: 0.08964967727661133}
          changes:
          - table: *15
            row: ["5", "1", "2", "2026-12-29 22:19:03.789213", "2026-12-29 22:19:03.789213"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:19:03.783270"]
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
        - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:03.879905'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:03.899083'', ''2026-12-29 22:19:03.899083'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:03.879905'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *32
        logs: {}
        state:
          clock: {start: 1798582743.8419187, length: 0.1266493797302246}
          changes:
          - table: *15
            row: ["6", "1", "1", "2026-12-29 22:19:03.899083", "2026-12-29 22:19:03.899083"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-29 22:19:03.879905"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:04.213517'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:04.226592'', ''2026-12-29 22:19:04.226592'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:04.213517'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582744.1614888, length: 0.11396527290344238}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-29 22:19:04.226592", "2026-12-29 22:19:04.226592"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:04.213517"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:04.323255'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:04.323255'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:04.331255'', ''2026-12-29 22:19:04.331255'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - *28
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
          trace:
          - *33
          - *34
          - &40 [*35, 3]
          - &41 [*36, 4]
          - [*37, 2]
          - *38
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582744.289727, length: 0.07259893417358398}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-29 22:19:04.331255", "2026-12-29 22:19:04.331255"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:04.323255"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:04.427168'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:04.436943'', ''2026-12-29 22:19:04.436943'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:04.427168'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582744.3814485, length: 1.2193751335144043}
            changes:
            - table: *15
              row: ["11", "1", "1", "2026-12-29 22:19:04.436943", "2026-12-29 22:19:04.436943"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:04.427168"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:05.675320'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.675320'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:05.679160'', ''2026-12-29 22:19:05.679160'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - *28
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *33
          - [*39, 2]
          - *40
          - *41
          - [*37, 1]
          - *38
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582745.6166098, length: 0.08280134201049805}
            changes:
            - table: *15
              row: ["12", "1", "1", "2026-12-29 22:19:05.679160", "2026-12-29 22:19:05.679160"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:05.675320"]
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
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:05.766383'"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.766383'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:05.770784'', ''2026-12-29 22:19:05.770784'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*42, 1]
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 0]
          - *47
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798582745.7176366, length: 0.08127903938293457}
            changes:
            - table: *15
              row: ["13", "1", "2", "2026-12-29 22:19:05.770784", "2026-12-29 22:19:05.770784"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:05.766383"]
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
            plan: &50 {order: [A, B], pauses: [*20]}
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:04.039475'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:04.099255'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:04.102449'', ''2026-12-29 22:19:04.102449'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:04.131404'', ''2026-12-29 22:19:04.131404'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: &52 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &53
            - *33
            - [&57 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&58 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&59 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &54 [*22, *27]
            endings: &55 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798582744.0016918, length: 0.14184999465942383}
              changes:
              - table: *15
                row: ["7", "1", "2", "2026-12-29 22:19:04.102449", "2026-12-29 22:19:04.102449"]
                count: 1
              - table: *15
                row: ["8", "1", "1", "2026-12-29 22:19:04.131404", "2026-12-29 22:19:04.131404"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:04.039475"]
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
          - plan: *50
            fault: null
            steps:
            - *18
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.847244'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.869999'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:05.872165'', ''2026-12-29 22:19:05.872165'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:05.878037'', ''2026-12-29 22:19:05.878037'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: *52
            trace: *53
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582745.8139212, length: 0.07826471328735352}
              changes:
              - table: *15
                row: ["14", "1", "2", "2026-12-29 22:19:05.872165", "2026-12-29 22:19:05.872165"]
                count: 1
              - table: *15
                row: ["15", "1", "1", "2026-12-29 22:19:05.878037", "2026-12-29 22:19:05.878037"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:05.847244"]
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
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.946860'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:05.949311'', ''2026-12-29 22:19:05.949311'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - *51
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:05.970620'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:06.005811'', ''2026-12-29 22:19:06.005811'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *33
            - *34
            - *56
            - [*57, 4]
            - [*58, 5]
            - [*59, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582745.9179955, length: 0.0959630012512207}
              changes:
              - table: *15
                row: ["16", "1", "1", "2026-12-29 22:19:05.949311", "2026-12-29 22:19:05.949311"]
                count: 1
              - table: *15
                row: ["17", "1", "2", "2026-12-29 22:19:06.005811", "2026-12-29 22:19:06.005811"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:05.970620"]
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
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:06.059484'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:06.080896'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:06.083217'', ''2026-12-29 22:19:06.083217'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:06.090881'', ''2026-12-29 22:19:06.090881'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *61
            - [&65 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&66 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&67 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &68 [*27, *22]
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582746.0339737, length: 0.06367921829223633}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-29 22:19:06.083217", "2026-12-29 22:19:06.083217"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-29 22:19:06.090881", "2026-12-29 22:19:06.090881"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:06.059484"]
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
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:06.132605'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:06.135150'', ''2026-12-29 22:19:06.135150'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *62
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:06.160252'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:06.197754'', ''2026-12-29 22:19:06.197754'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *61
            - *63
            - *64
            - [*65, 4]
            - [*66, 5]
            - [*67, 3]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *68
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582746.1072083, length: 0.10452103614807129}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-29 22:19:06.135150", "2026-12-29 22:19:06.135150"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-29 22:19:06.197754", "2026-12-29 22:19:06.197754"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-29 22:19:06.160252"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:07.590885'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:07.606772'', ''2026-12-29 22:19:07.606772'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *69
          trace: *70
          reached: 0
          exchanges: *71
          endings: *72
          logs: {}
          state:
            clock: {start: 1798582747.5383022, length: 0.07901716232299805}
            changes:
            - table: *15
              row: ["32", "1", "1", "2026-12-29 22:19:07.606772", "2026-12-29 22:19:07.606772"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:07.590885"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:07.651663'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-29 22:19:07.653663'', ''2026-12-29 22:19:07.653663'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:07.651663'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798582747.6340475, length: 0.06625914573669434}
            changes:
            - table: *15
              row: ["33", "1", "1", "2026-12-29 22:19:07.653663", "2026-12-29 22:19:07.653663"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:07.651663"]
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
          - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:07.764900'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:07.771856'', ''2026-12-29 22:19:07.771856'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *73
          trace: *74
          reached: 0
          exchanges: *75
          endings: *76
          logs: {}
          state:
            clock: {start: 1798582747.727586, length: 0.05499100685119629}
            changes:
            - table: *15
              row: ["34", "1", "2", "2026-12-29 22:19:07.771856", "2026-12-29 22:19:07.771856"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:07.764900"]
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
          - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-29 22:19:07.849292'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-29 22:19:07.854931'', ''2026-12-29 22:19:07.854931'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-29 22:19:07.849292'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *60
          events: *77
          trace: *78
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798582747.8080428, length: 0.0941319465637207}
            changes:
            - table: *15
              row: ["35", "1", "2", "2026-12-29 22:19:07.854931", "2026-12-29 22:19:07.854931"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-29 22:19:07.849292"]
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
          - - {actor: A, label: 404522137, occurrence: 0}
            - - &79 {file: ar.rb, line: 38, function: block in save, is_package: false}
              - &80 {file: ar.rb, line: 34, function: save, is_package: false}
              - &81 {file: ar.rb, line: 74, function: call, is_package: false}
              - &82 {file: ar.rb, line: 74, function: status_of, is_package: false}
              - &83 {file: ar.rb, line: 85, function: block in <main>, is_package: false}
              - &84 {file: ar.rb, line: 83, function: null, is_package: false}
              - *79
              - *80
              - *81
              - *82
              - *83
              - *84
          - - {actor: A, label: 3714387039, occurrence: 0}
            - - &85 {file: ar.rb, line: 35, function: block in save, is_package: false}
              - *80
              - *81
              - *82
              - *83
              - *84
              - *85
              - *80
              - *81
              - *82
              - *83
              - *84
          naming_table:
          - &86 [3714387039, *85]
          - &87 [3714387039, *80]
          - *86
          - *87
          - &88 [404522137, *79]
          - &89 [404522137, *80]
          - *88
          - *89
        fix: {Tried: [{ForUpdate: 3714387039}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
