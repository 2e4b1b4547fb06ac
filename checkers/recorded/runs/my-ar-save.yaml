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
        - &19 {slot: A, statement: &2 {Sql: [[SELECT `products`.* FROM `products` WHERE `products`.`id` = 1 LIMIT 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:27.389837'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:27.421516'', ''2026-12-31 19:11:27.421516'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:27.389837'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &26 [{id: &11 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [&32 {id: &47 {actor: A, label: 404522137, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &59 [&28 {id: &50 {actor: A, label: 4154577891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&29 {id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&30 {id: &9 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &31 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&51 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &14 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744287.2995517, length: 0.21446728706359863}
          changes:
          - table: &15
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:11:27.421516", "2026-12-31 19:11:27.421516"]
            count: 1
          - table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, "2026-12-31 19:11:27.389837"]
            count: 1
          - &16
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12627, 13855, 16987, 23971, 34363, 35103, 35535, 35825, 36777, 37487, 37887, 38671, 39251, 39869, 42799, 42825, 43091, 43417, 43709, 45307, 46011, 46165]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &36 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:27.666939'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:27.753672'', ''2026-12-31 19:11:27.753672'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:27.666939'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &68 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &69
        - &39 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &48 {actor: B, label: 404522137, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &41 [{id: &49 {actor: B, label: 4154577891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &44 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &45 [&52 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &46 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798744287.5698519, length: 0.30892181396484375}
          changes:
          - table: *15
            row: ["3", "1", "2", "2026-12-31 19:11:27.753672", "2026-12-31 19:11:27.753672"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:11:27.666939"]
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
        - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:27.984826'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:27.999855'', ''2026-12-31 19:11:27.999855'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:27.984826'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744287.9216633, length: 0.29198479652404785}
          changes:
          - table: *15
            row: ["4", "1", "1", "2026-12-31 19:11:27.999855", "2026-12-31 19:11:27.999855"]
            count: 1
          - table: *7
            row: ["1", "0", "0", null, "2026-12-31 19:11:27.984826"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:28.926571'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:28.937494'', ''2026-12-31 19:11:28.937494'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:28.926571'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744288.8426838, length: 0.3742051124572754}
            changes:
            - table: *15
              row: ["7", "1", "1", "2026-12-31 19:11:28.937494", "2026-12-31 19:11:28.937494"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:28.926571"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:29.430874'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:29.430874'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:29.456159'', ''2026-12-31 19:11:29.456159'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
          trace:
          - *26
          - *27
          - &33 [*28, 3]
          - &34 [*29, 4]
          - [*30, 2]
          - *31
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744289.3141718, length: 0.24174952507019043}
            changes:
            - table: *15
              row: ["8", "1", "1", "2026-12-31 19:11:29.456159", "2026-12-31 19:11:29.456159"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:29.430874"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:29.701325'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:29.724598'', ''2026-12-31 19:11:29.724598'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:29.701325'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744289.6138506, length: 1.4110667705535889}
            changes:
            - table: *15
              row: ["9", "1", "1", "2026-12-31 19:11:29.724598", "2026-12-31 19:11:29.724598"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:29.701325"]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:31.190801'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:31.190801'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:31.220443'', ''2026-12-31 19:11:31.220443'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *26
          - [*32, 2]
          - *33
          - *34
          - [*30, 1]
          - *31
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744291.085739, length: 0.2105703353881836}
            changes:
            - table: *15
              row: ["10", "1", "1", "2026-12-31 19:11:31.220443", "2026-12-31 19:11:31.220443"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:31.190801"]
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
          plan: *35
          fault: null
          steps:
          - *36
          - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:31.469640'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:31.496147'', ''2026-12-31 19:11:31.496147'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:31.469640'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *38
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Ended: A}]
          trace:
          - *39
          - *40
          - *41
          - [*42, 4]
          - [*43, 3]
          - *44
          reached: 0
          exchanges: *45
          endings: *46
          logs: {}
          state:
            clock: {start: 1798744291.3714945, length: 0.2076723575592041}
            changes:
            - table: *15
              row: ["11", "1", "2", "2026-12-31 19:11:31.496147", "2026-12-31 19:11:31.496147"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:31.469640"]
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
            plan: &53 {order: [A, B], pauses: [*47], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:28.406093'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:28.562297'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:28.590643'', ''2026-12-31 19:11:28.590643'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:28.661982'', ''2026-12-31 19:11:28.661982'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &55 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &56
            - *26
            - [&60 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&61 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&62 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &57 [*51, *52]
            endings: &58 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798744288.3270464, length: 0.37409090995788574}
              changes:
              - table: *15
                row: ["5", "1", "2", "2026-12-31 19:11:28.590643", "2026-12-31 19:11:28.590643"]
                count: 1
              - table: *15
                row: ["6", "1", "1", "2026-12-31 19:11:28.661982", "2026-12-31 19:11:28.661982"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:28.406093"]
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
            - *19
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:31.746563'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:31.872899'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:31.902055'', ''2026-12-31 19:11:31.902055'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:31.984150'', ''2026-12-31 19:11:31.984150'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: *55
            trace: *56
            reached: 1
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798744291.6416795, length: 0.39090490341186523}
              changes:
              - table: *15
                row: ["12", "1", "2", "2026-12-31 19:11:31.902055", "2026-12-31 19:11:31.902055"]
                count: 1
              - table: *15
                row: ["13", "1", "1", "2026-12-31 19:11:31.984150", "2026-12-31 19:11:31.984150"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:31.746563"]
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
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:32.255152'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:32.284136'', ''2026-12-31 19:11:32.284136'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - *54
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:32.417668'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:32.518564'', ''2026-12-31 19:11:32.518564'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *26
            - *27
            - *59
            - [*60, 4]
            - [*61, 5]
            - [*62, 3]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *57
            endings: *58
            logs: {}
            state:
              clock: {start: 1798744292.1448612, length: 0.4110898971557617}
              changes:
              - table: *15
                row: ["14", "1", "1", "2026-12-31 19:11:32.284136", "2026-12-31 19:11:32.284136"]
                count: 1
              - table: *15
                row: ["15", "1", "2", "2026-12-31 19:11:32.518564", "2026-12-31 19:11:32.518564"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:32.417668"]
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
            plan: {order: [B, A], pauses: [*48], swaps_workers: false}
            fault: null
            steps:
            - *36
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:33.365899'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:33.500134'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:33.515483'', ''2026-12-31 19:11:33.515483'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:33.549363'', ''2026-12-31 19:11:33.549363'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *39
            - [&64 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&65 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *48, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&66 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &67 [*52, *51]
            endings: *58
            logs: {}
            state:
              clock: {start: 1798744293.231678, length: 0.36389827728271484}
              changes:
              - table: *15
                row: ["18", "1", "1", "2026-12-31 19:11:33.515483", "2026-12-31 19:11:33.515483"]
                count: 1
              - table: *15
                row: ["19", "1", "2", "2026-12-31 19:11:33.549363", "2026-12-31 19:11:33.549363"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:33.365899"]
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
            - *36
            - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:33.795281'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:33.819143'', ''2026-12-31 19:11:33.819143'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *63
            - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:33.954107'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:34.058907'', ''2026-12-31 19:11:34.058907'')', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *39
            - *40
            - *41
            - [*64, 4]
            - [*65, 5]
            - [*66, 3]
            - [{id: *50, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *67
            endings: *58
            logs: {}
            state:
              clock: {start: 1798744293.6836004, length: 0.4300806522369385}
              changes:
              - table: *15
                row: ["20", "1", "2", "2026-12-31 19:11:33.819143", "2026-12-31 19:11:33.819143"]
                count: 1
              - table: *15
                row: ["21", "1", "1", "2026-12-31 19:11:34.058907", "2026-12-31 19:11:34.058907"]
                count: 1
              - table: *7
                row: ["1", "0", "0", null, "2026-12-31 19:11:33.954107"]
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
          - {slot: A, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:51.879361'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 1, ''2026-12-31 19:11:51.892197'', ''2026-12-31 19:11:51.892197'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:51.879361'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744311.7073464, length: 0.5934576988220215}
            changes:
            - table: *15
              row: ["31", "1", "1", "2026-12-31 19:11:51.892197", "2026-12-31 19:11:51.892197"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:51.879361"]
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
          plan: *35
          fault: null
          steps:
          - *36
          - {slot: B, statement: {Sql: [['UPDATE `products` SET `products`.`stock` = 0, `products`.`updated_at` = ''2026-12-31 19:11:52.505435'' WHERE `products`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `orders` (`product_id`, `buyer`, `created_at`, `updated_at`) VALUES (1, 2, ''2026-12-31 19:11:52.529421'', ''2026-12-31 19:11:52.529421'')', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', "'2026-12-31 19:11:52.505435'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          events: *68
          trace: *69
          reached: 0
          exchanges: *45
          endings: *46
          logs: {}
          state:
            clock: {start: 1798744312.3832223, length: 0.42844247817993164}
            changes:
            - table: *15
              row: ["32", "1", "2", "2026-12-31 19:11:52.529421", "2026-12-31 19:11:52.529421"]
              count: 1
            - table: *7
              row: ["1", "0", "0", null, "2026-12-31 19:11:52.505435"]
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
          - [*11, [&73 {file: ar.rb, line: 35, function: block in save, is_package: false}, &70 {file: ar.rb, line: 34, function: save, is_package: false}, &71 {file: ar.rb, line: 74, function: status_of, is_package: false}, &72 {file: ar.rb, line: 85, function: block in <main>, is_package: false}]]
          - [*47, [&74 {file: ar.rb, line: 38, function: block in save, is_package: false}, *70, *71, *72]]
          naming_table: [[3714387039, *73], [3714387039, *70], [404522137, *74], [404522137, *70]]
        fix: {Tried: [{ForUpdate: 3714387039}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
