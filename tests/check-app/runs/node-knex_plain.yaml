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
        steps: &35
        - &21 {slot: A, statement: &2 {Sql: [[select * from "products" where "id" = $1 limit $2, ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [[update "products" set "stock" = "stock" - $1 where "id" = $2, ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &40 {Sql: [['insert into "orders" ("buyer", "product_id") values ($1, $2)', ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', 'NULL'], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &60 [&41 {id: &13 {actor: A, label: 1454327657, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [&42 {id: &25 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &69 [&43 {id: &26 {actor: A, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: &11 {actor: B, label: 1454327657, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&27 {slot: A, request: 'GET /knex_plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /knex_plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583672.3742373, length: 0.21495819091796875}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:34:32.411182", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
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
          ports: &20 [13690, 22489, 23273, 26172, 34183, 35125, 35337, 35369, 36985, 37811, 38665, 39051, 40439, 41899, 43033, 43685, 44277, 44553, 44859, 45153, 45873, 46699]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &94
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &47 {Sql: [['insert into "orders" ("buyer", "product_id") values ($1, $2)', ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &95 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &96
        - &74 [&49 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [&50 {id: &32 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &79 [&51 {id: &33 {actor: B, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&52 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&53 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &54 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &97 [&34 {slot: B, request: 'GET /knex_plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &55 {slot: A, request: 'GET /knex_plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &56 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798583672.619904, length: 0.2260594367980957}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-29 22:34:32.669493", null]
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
        steps: &84
        - *21
        - *22
        - *23
        - *24
        events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &86 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &87 [*27]
        endings: &88 {A: *16}
        logs: {}
        state:
          clock: {start: 1798583672.9146764, length: 0.18306994438171387}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-29 22:34:32.976621", null]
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
        steps: &89
        - *28
        - *29
        - *30
        - *31
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &91 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &92 [*34]
        endings: &93 {B: *16}
        logs: {}
        state:
          clock: {start: 1798583673.1246746, length: 0.16051912307739258}
          changes:
          - table: *17
            row: ["5", "1", "2", "2026-12-29 22:34:33.206789", null]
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
          clock: {start: 1798583673.311618, length: 0.36476850509643555}
          changes:
          - table: *17
            row: ["6", "1", "1", "2026-12-29 22:34:33.374922", null]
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
            clock: {start: 1798583674.2593598, length: 0.32223081588745117}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-29 22:34:34.385412", null]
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
          steps:
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*41, 1]
          - [*42, 2]
          - [*43, 3]
          - [*44, 4]
          - [*45, 0]
          - *46
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583674.6338162, length: 0.20611572265625}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-29 22:34:34.746511", null]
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
            clock: {start: 1798583674.8709354, length: 1.2955164909362793}
            changes:
            - table: *17
              row: ["11", "1", "1", "2026-12-29 22:34:34.918796", null]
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
            clock: {start: 1798583676.1881661, length: 0.25472235679626465}
            changes:
            - table: *17
              row: ["12", "1", "1", "2026-12-29 22:34:36.258271", null]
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
          - &57 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: B, statement: *47, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*49, 1]
          - [*50, 2]
          - [*51, 3]
          - [*52, 4]
          - [*53, 0]
          - *54
          reached: 0
          exchanges: [*55, *34]
          endings: *56
          logs: {}
          state:
            clock: {start: 1798583676.4869254, length: 0.2608652114868164}
            changes:
            - table: *17
              row: ["13", "1", "2", "2026-12-29 22:34:36.589314", null]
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
            plan: &61 {order: [A, B], pauses: [*25]}
            fault: null
            steps: &62
            - *21
            - *22
            - *57
            - *58
            - *59
            - *48
            - *23
            - *24
            events: &63 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &64
            - *60
            - [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&71 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&72 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &65 [*27, *34]
            endings: &66 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798583673.747919, length: 0.4720728397369385}
              changes:
              - table: *17
                row: ["7", "1", "2", "2026-12-29 22:34:34.015343", null]
                count: 1
              - table: *17
                row: ["8", "1", "1", "2026-12-29 22:34:33.862402", null]
                count: 1
              - &67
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
          - plan: *61
            fault: null
            steps: *62
            events: *63
            trace: *64
            reached: 1
            exchanges: *65
            endings: *66
            logs: {}
            state:
              clock: {start: 1798583676.7747936, length: 0.2464466094970703}
              changes:
              - table: *17
                row: ["14", "1", "2", "2026-12-29 22:34:36.951092", null]
                count: 1
              - table: *17
                row: ["15", "1", "1", "2026-12-29 22:34:36.837648", null]
                count: 1
              - *67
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
            - *57
            - *58
            - *59
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *60
            - *68
            - *69
            - [*70, 4]
            - [*71, 5]
            - [*72, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *65
            endings: *66
            logs: {}
            state:
              clock: {start: 1798583677.0596743, length: 0.17222976684570312}
              changes:
              - table: *17
                row: ["16", "1", "1", "2026-12-29 22:34:37.108745", null]
                count: 1
              - table: *17
                row: ["17", "1", "2", "2026-12-29 22:34:37.173648", null]
                count: 1
              - *67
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
            - &75 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &76 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *30
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *74
            - [&80 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&81 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&82 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &83 [*34, *27]
            endings: *66
            logs: {}
            state:
              clock: {start: 1798583677.26813, length: 0.2633852958679199}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-29 22:34:37.455348", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-29 22:34:37.328308", null]
                count: 1
              - *67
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
            - *75
            - *76
            - *77
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *74
            - *78
            - *79
            - [*80, 4]
            - [*81, 5]
            - [*82, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *83
            endings: *66
            logs: {}
            state:
              clock: {start: 1798583677.578846, length: 0.245192289352417}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-29 22:34:37.639867", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-29 22:34:37.753351", null]
                count: 1
              - *67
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
          steps: *84
          events: *85
          trace: *86
          reached: 0
          exchanges: *87
          endings: *88
          logs: {}
          state:
            clock: {start: 1798583680.0735679, length: 0.18460869789123535}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-29 22:34:40.179308", null]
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
            clock: {start: 1798583680.2778616, length: 0.21404814720153809}
            changes:
            - table: *17
              row: ["33", "1", "1", "2026-12-29 22:34:40.32987", null]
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
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: *92
          endings: *93
          logs: {}
          state:
            clock: {start: 1798583680.5261276, length: 0.1560516357421875}
            changes:
            - table: *17
              row: ["34", "1", "2", "2026-12-29 22:34:40.585764", null]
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
          steps: *94
          events: *95
          trace: *96
          reached: 0
          exchanges: *97
          endings: *56
          logs: {}
          state:
            clock: {start: 1798583680.700932, length: 0.34439802169799805}
            changes:
            - table: *17
              row: ["35", "1", "2", "2026-12-29 22:34:40.746937", null]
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
