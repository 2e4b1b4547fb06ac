Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
        - {slot: A, statement: &2 {Sql: [[SELECT pg_advisory_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_lock], first: ["''"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &30 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - [&31 {id: &14 {actor: A, label: 1289266604, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &33 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 1289266604, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460378.1796322, length: 7.221246719360352}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:06:20.748894", null]
            count: 1
          - &19
            table: &8
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *6, *7]
              quoted: public.products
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
          ports: &21 [13802, 14632, 16486, 28919, 33573, 33785, 34721, 34915, 36015, 36121, 36133, 37257, 38027, 38661, 38693, 39615, 40551, 40583, 41191, 41363, 42923, 45373]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1799460385.5455477, length: 7.966928482055664}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:06:28.049092", null]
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
          clock: {start: 1799460371.5393817, length: 6.5070366859436035}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:06:13.670039", null]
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
            - &48 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: A, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - &51 [*31, 1]
            - &52 [*32, 2]
            - &53 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &54 [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&55 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460393.72886, length: 9.719174146652222}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:06:39.564891", null]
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
            clock: {start: 1799460426.0660489, length: 5.3953328132629395}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:07:07.956473", null]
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
              clock: {start: 1799460418.7035925, length: 7.276148557662964}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:07:03.780373", null]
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
            clock: {start: 1799460437.308925, length: 6.859559774398804}
            changes:
            - table: *18
              row: ["11", "1", "1", "2027-01-09 02:07:19.280446", null]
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
      - SqlTrial: {statement: SELECT pg_advisory_lock(1), run: {plan: *47, fault: null, steps: &56 [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: canceling statement due to lock timeout, conflict: LockTimeout}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *29, *48, *49, *40, *41, *42, *50], events: &57 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}], trace: &58 [*51, *52, *53, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4], [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5], [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 6], *54, [*55, 7]], reached: 1, exchanges: [], endings: &59 {A: *17, B: *17}, logs: {}, state: {clock: {start: 1799460431.5642846, length: 5.6638336181640625}, changes: [{table: *18, row: ["10", "1", "1", "2027-01-09 02:07:16.472041", null], count: 1}, {table: *18, row: ["9", "1", "2", "2027-01-09 02:07:15.944364", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: &60 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 1289266604, failure: Timeout}}, states: []}}, replay: {plan: *47, fault: null, steps: *56, events: *57, trace: *58, reached: 1, exchanges: [], endings: *59, logs: {}, state: {clock: {start: 1799460444.3648658, length: 7.503533601760864}, changes: [{table: *18, row: ["12", "1", "2", "2027-01-09 02:07:29.845732", null], count: 1}, {table: *18, row: ["13", "1", "1", "2027-01-09 02:07:30.501996", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *60}}
    follow_ups:
    - - fail-open
      - 4
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&62 {file: shop.py, line: 66, function: lock_timeout, is_package: false}, &63 {file: shop.py, line: 108, function: main, is_package: false}, &61 {file: shop.py, line: 122, function: null, is_package: false}]], [*39, [&64 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, *61]]]
          naming_table: [[1289266604, *62], [1289266604, *63], [586979730, *64]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
