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
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &47 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: &9 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &36 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &53 [&38 {id: &13 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &54 [{id: &31 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &55 [{id: &41 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &11 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &25 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798744058.5390792, length: 2.548004150390625}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:07:39.628942", null]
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
          ports: &20 [15579, 20697, 22844, 29768, 34401, 34595, 35201, 35233, 37261, 38261, 38523, 40451, 40655, 40947, 42273, 42443, 43139, 44859, 45091, 45839, 46229, 46253]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &32 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: &51 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - &62 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: &39 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: &40 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &30 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744061.1076467, length: 1.9955229759216309}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-31 19:07:41.794449", null]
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
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744056.233639, length: 2.204094886779785}
          changes:
          - table: *17
            row: ["1", "1", "1", "2026-12-31 19:07:37.26497", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744064.8110356, length: 1.6929233074188232}
            changes:
            - table: *17
              row: ["6", "1", "1", "2026-12-31 19:07:45.471784", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744066.5712218, length: 1.3597910404205322}
            changes:
            - table: *17
              row: ["7", "1", "1", "2026-12-31 19:07:47.455677", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744067.976523, length: 3.2520976066589355}
            changes:
            - table: *17
              row: ["8", "1", "1", "2026-12-31 19:07:49.237271", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744071.2979634, length: 1.3240060806274414}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-31 19:07:52.039975", null]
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
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744072.707196, length: 1.8498222827911377}
            changes:
            - table: *17
              row: ["10", "1", "2", "2026-12-31 19:07:54.23665", null]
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
            plan: &42 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: &43
            - *32
            - &59 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - &61 {slot: A, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            events: &44 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &45
            - [*38, 1]
            - [&56 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&57 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&58 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: &46 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744063.1781027, length: 1.5995092391967773}
              changes:
              - table: *17
                row: ["4", "1", "2", "2026-12-31 19:07:44.415691", null]
                count: 1
              - table: *17
                row: ["5", "1", "1", "2026-12-31 19:07:44.634753", null]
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
          - plan: *42
            fault: null
            steps: *43
            events: *44
            trace: *45
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744074.6243312, length: 1.5279886722564697}
              changes:
              - table: *17
                row: ["11", "1", "2", "2026-12-31 19:07:55.835711", null]
                count: 1
              - table: *17
                row: ["12", "1", "1", "2026-12-31 19:07:55.968645", null]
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
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *47
            - *48
            - *49
            - *50
            - {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *53
            - *54
            - *55
            - [*56, 4]
            - [*57, 5]
            - [*58, 3]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744076.196684, length: 1.4437859058380127}
              changes:
              - table: *17
                row: ["13", "1", "1", "2026-12-31 19:07:57.351848", null]
                count: 1
              - table: *17
                row: ["14", "1", "2", "2026-12-31 19:07:57.445482", null]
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
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - *59
            - *60
            - *61
            - *37
            - *34
            - *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *62
            - [&65 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&66 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&67 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744079.1623323, length: 1.338191032409668}
              changes:
              - table: *17
                row: ["17", "1", "1", "2026-12-31 19:08:00.312583", null]
                count: 1
              - table: *17
                row: ["18", "1", "2", "2026-12-31 19:08:00.176249", null]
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
            - *32
            - *33
            - *34
            - *35
            - *59
            - *60
            - *61
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *62
            - *63
            - *64
            - [*65, 4]
            - [*66, 5]
            - [*67, 3]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *46
            logs: {}
            state:
              clock: {start: 1798744080.5955281, length: 1.7253997325897217}
              changes:
              - table: *17
                row: ["19", "1", "2", "2026-12-31 19:08:02.130288", null]
                count: 1
              - table: *17
                row: ["20", "1", "1", "2026-12-31 19:08:02.198067", null]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744092.4230042, length: 0.6527869701385498}
            changes:
            - table: *17
              row: ["31", "1", "1", "2026-12-31 19:08:12.728439", null]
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
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744093.0863607, length: 0.6769039630889893}
            changes:
            - table: *17
              row: ["32", "1", "2", "2026-12-31 19:08:13.337479", null]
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
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*13, [{file: node/shop.js, line: 53, function: firstRow, is_package: false}, &69 {file: node/shop.js, line: 68, function: sell, is_package: false}, &68 {file: node/shop.js, line: 27, function: transaction, is_package: false}]], [*31, [&70 {file: node/shop.js, line: 70, function: sell, is_package: false}, *68]]]
          naming_table: [[1062175547, *69], [586979730, *70]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
