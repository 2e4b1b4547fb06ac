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
        - &21 {slot: A, statement: &2 {Sql: [[select * from `products` where `id` = 1 limit 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [[update `products` set `stock` = `stock` - 1 where `id` = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &40 {Sql: [['insert into `orders` (`buyer`, `product_id`) values (1, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', 'NULL'], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &66 [&42 {id: &13 {actor: A, label: 1454327657, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &74 [&43 {id: &25 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &75 [&44 {id: &26 {actor: A, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: &11 {actor: B, label: 1454327657, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &47 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&27 {slot: A, request: 'GET /knex_plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &48 {slot: B, request: 'GET /knex_plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583237.2628245, length: 0.21054816246032715}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:27:17.398802", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [22682, 25198, 26268, 28142, 33693, 34229, 34757, 34813, 36875, 37471, 38067, 38865, 39231, 40941, 41343, 42195, 43891, 44541, 44781, 45237, 45879, 46669]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &99
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &53 {Sql: [['insert into `orders` (`buyer`, `product_id`) values (2, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &100 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &101
        - &82 [&55 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &83 [&56 {id: &32 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &84 [&57 {id: &33 {actor: B, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&58 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&59 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &60 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &102 [&34 {slot: B, request: 'GET /knex_plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &61 {slot: A, request: 'GET /knex_plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &62 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798583237.4927683, length: 0.08254289627075195}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-29 22:27:17.532601", null]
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
        steps: &89
        - *21
        - *22
        - *23
        - *24
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &91 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &92 [*27]
        endings: &93 {A: *16}
        logs: {}
        state:
          clock: {start: 1798583237.5920508, length: 0.09220480918884277}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-29 22:27:17.643785", null]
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
        steps: &94
        - *28
        - *29
        - *30
        - *31
        events: &95 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &96 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &97 [*34]
        endings: &98 {B: *16}
        logs: {}
        state:
          clock: {start: 1798583237.703097, length: 0.05041837692260742}
          changes:
          - table: *17
            row: ["5", "1", "2", "2026-12-29 22:27:17.746980", null]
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
          clock: {start: 1798583237.774753, length: 0.25440359115600586}
          changes:
          - table: *17
            row: ["6", "1", "1", "2026-12-29 22:27:17.885619", null]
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
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583238.2546747, length: 0.11855888366699219}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-29 22:27:18.301519", null]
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
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &49
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &79 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &80 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &81 {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *31
          events: &50 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace: &51
          - [*42, 1]
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 0]
          - *47
          reached: 0
          exchanges: &52 [*48, *27]
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583238.4032054, length: 0.15741395950317383}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-29 22:27:18.504125", null]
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
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583238.5889893, length: 1.2572267055511475}
            changes:
            - table: *17
              row: ["11", "1", "1", "2026-12-29 22:27:18.651373", null]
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
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *49
          events: *50
          trace: *51
          reached: 0
          exchanges: *52
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583239.8919952, length: 0.20538902282714844}
            changes:
            - table: *17
              row: ["12", "1", "1", "2026-12-29 22:27:20.023642", null]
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
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &65 {slot: B, statement: *53, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*55, 1]
          - [*56, 2]
          - [*57, 3]
          - [*58, 4]
          - [*59, 0]
          - *60
          reached: 0
          exchanges: [*61, *34]
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583240.1359236, length: 0.1566624641418457}
            changes:
            - table: *17
              row: ["13", "1", "2", "2026-12-29 22:27:20.241740", null]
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
      - Schedule:
          run:
            plan: &67 {order: [A, B], pauses: [*25]}
            fault: null
            steps: &68
            - *21
            - *22
            - *63
            - *64
            - *65
            - *54
            - *23
            - *24
            events: &69 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &70
            - *66
            - [&76 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&77 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&78 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &71 [*27, *34]
            endings: &72 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798583238.0726194, length: 0.16457557678222656}
              changes:
              - table: *17
                row: ["7", "1", "2", "2026-12-29 22:27:18.201171", null]
                count: 1
              - table: *17
                row: ["8", "1", "1", "2026-12-29 22:27:18.228445", null]
                count: 1
              - &73
                table: *7
                row: ["1", "-1", "0", null, null]
                count: 1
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
          - plan: *67
            fault: null
            steps: *68
            events: *69
            trace: *70
            reached: 1
            exchanges: *71
            endings: *72
            logs: {}
            state:
              clock: {start: 1798583240.3409526, length: 0.2213456630706787}
              changes:
              - table: *17
                row: ["14", "1", "2", "2026-12-29 22:27:20.490710", null]
                count: 1
              - table: *17
                row: ["15", "1", "1", "2026-12-29 22:27:20.527514", null]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *21
            - *22
            - *23
            - *24
            - *63
            - *64
            - *65
            - *54
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *66
            - *74
            - *75
            - [*76, 4]
            - [*77, 5]
            - [*78, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *71
            endings: *72
            logs: {}
            state:
              clock: {start: 1798583240.59241, length: 0.22760701179504395}
              changes:
              - table: *17
                row: ["16", "1", "1", "2026-12-29 22:27:20.653549", null]
                count: 1
              - table: *17
                row: ["17", "1", "2", "2026-12-29 22:27:20.794523", null]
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
            - *29
            - *79
            - *80
            - *81
            - *41
            - *30
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *82
            - [&85 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&86 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&87 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &88 [*34, *27]
            endings: *72
            logs: {}
            state:
              clock: {start: 1798583240.862829, length: 0.20466184616088867}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-29 22:27:21.012819", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-29 22:27:21.052305", null]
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
            - *29
            - *30
            - *31
            - *79
            - *80
            - *81
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *82
            - *83
            - *84
            - [*85, 4]
            - [*86, 5]
            - [*87, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *88
            endings: *72
            logs: {}
            state:
              clock: {start: 1798583241.1050787, length: 0.25926756858825684}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-29 22:27:21.196854", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-29 22:27:21.349472", null]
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
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: *92
          endings: *93
          logs: {}
          state:
            clock: {start: 1798583243.3839161, length: 0.14776015281677246}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-29 22:27:23.470229", null]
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
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583243.57221, length: 0.29216933250427246}
            changes:
            - table: *17
              row: ["33", "1", "1", "2026-12-29 22:27:23.670524", null]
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
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *94
          events: *95
          trace: *96
          reached: 0
          exchanges: *97
          endings: *98
          logs: {}
          state:
            clock: {start: 1798583243.9030683, length: 0.14545154571533203}
            changes:
            - table: *17
              row: ["34", "1", "2", "2026-12-29 22:27:24.010259", null]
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
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *99
          events: *100
          trace: *101
          reached: 0
          exchanges: *102
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583244.0830245, length: 0.34601497650146484}
            changes:
            - table: *17
              row: ["35", "1", "2", "2026-12-29 22:27:24.172385", null]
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
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 1454327657}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  aborted: null
