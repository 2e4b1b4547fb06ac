Checked:
  testbed: {versions: [MariaDB 10.11.19, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &48 {slot: A, statement: &2 {Sql: [['SELECT GET_LOCK(''stock'', 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: ['GET_LOCK(''stock'', 2)'], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: &30 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &52 [&31 {id: &14 {actor: A, label: 393733931, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [&32 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &33 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 393733931, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460482.718193, length: 4.5233001708984375}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &6 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &7 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:08:04.845481", null]
            count: 1
          - &19
            table: &8
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *6, *7]
              quoted: "`locklab`.`products`"
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &20
            table: *8
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [14751, 17849, 27260, 28479, 35679, 36221, 38943, 40073, 40425, 41065, 41215, 41271, 41963, 42441, 43369, 44027, 44395, 45699, 45799, 45865, 46613, 46859]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: &50 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &37
        - &44 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &39 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &46 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &38 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460487.520116, length: 3.5679214000701904}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:08:08.860216", null]
            count: 1
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *26
        logs: {}
        state:
          clock: {start: 1799460477.1714242, length: 5.274029970169067}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:07:59.719076", null]
            count: 1
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - &58 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: A, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - &61 [*31, 1]
            - &62 [*32, 2]
            - &63 [&54 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &67 [&55 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&56 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460491.2471504, length: 2.5064666271209717}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:08:13.023030", null]
                count: 1
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: []
          endings: *38
          logs: {}
          state:
            clock: {start: 1799460504.0547528, length: 5.945101499557495}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:08:26.420672", null]
              count: 1
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *40
            - *41
            - *29
            - *42
            - *43
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *44
            - *45
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *38
            logs: {}
            state:
              clock: {start: 1799460500.4121802, length: 3.492626190185547}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:08:22.907142", null]
                count: 1
              - *19
              - *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1799460515.2933004, length: 4.3986430168151855}
            changes:
            - table: *18
              row: ["11", "1", "1", "2027-01-09 02:08:36.948122", null]
              count: 1
            - *19
            - *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - SqlTrial: {statement: 'SELECT GET_LOCK(''stock'', 2)', run: {plan: *47, fault: null, steps: [*48, *49, {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &59 {Written: {matched: 1, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &57 {Rows: {columns: ['GET_LOCK(''stock'', 2)'], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *51], events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}], trace: [*52, *53, [*54, 3], &64 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4], &65 [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5], &66 [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 6], [*55, 2], &68 [*56, 7]], reached: 1, exchanges: [], endings: &69 {A: *17, B: *17}, logs: {}, state: {clock: {start: 1799460510.2365148, length: 4.79323148727417}, changes: [{table: *18, row: ["10", "1", "1", "2027-01-09 02:08:34.289431", null], count: 1}, {table: *18, row: ["9", "1", "2", "2027-01-09 02:08:33.539110", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: &70 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 393733931, failure: Timeout}}, states: []}}, replay: {plan: *47, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *57, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *29, *58, {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *59, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *40, *41, *42, *60], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}], trace: [*61, *62, *63, *64, *65, *66, *67, *68], reached: 1, exchanges: [], endings: *69, logs: {}, state: {clock: {start: 1799460520.0000424, length: 4.930329322814941}, changes: [{table: *18, row: ["12", "1", "2", "2027-01-09 02:08:43.912426", null], count: 1}, {table: *18, row: ["13", "1", "1", "2027-01-09 02:08:44.401112", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *70}}
    follow_ups:
    - - fail-open
      - 4
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&72 {file: shop.py, line: 60, function: get_lock, is_package: false}, &73 {file: shop.py, line: 108, function: main, is_package: false}, &71 {file: shop.py, line: 122, function: null, is_package: false}]], [*39, [&74 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, *71]]]
          naming_table: [[393733931, *72], [393733931, *73], [586979730, *74]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
