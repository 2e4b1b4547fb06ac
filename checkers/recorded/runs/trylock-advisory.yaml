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
    progress: {coverage: {run: [4, 1], missed: [0, 0], pending: [2, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_try_advisory_lock], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &31 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - [&32 {id: &14 {actor: A, label: 3337949674, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&33 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &34 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 3337949674, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460290.1753244, length: 4.6760218143463135}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:04:51.802427", null]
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
          ports: &21 [15138, 24138, 25041, 28337, 34419, 35521, 35909, 36221, 36615, 38151, 38169, 38425, 39191, 39673, 40061, 40165, 40451, 41899, 44783, 46303, 46325, 46617]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &38
        - &47 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &40 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &49 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &39 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460295.0073254, length: 5.471739768981934}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:04:57.041094", null]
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
          clock: {start: 1799460287.1395242, length: 2.858659505844116}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:04:48.744256", null]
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
            plan: &50 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &43 {Rows: {columns: [pg_try_advisory_lock], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *29
            - *29
            - *30
            - &53 {slot: A, statement: *31, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 3}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
            trace:
            - &54 [*32, 1]
            - &55 [*33, 2]
            - &56 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &57 [{id: {actor: B, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &58 [{id: {actor: B, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &59 [{id: {actor: B, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &60 {actor: B, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460300.5567589, length: 4.892361879348755}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:05:03.571511", null]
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
          count: 4
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *39
          logs: {}
          state:
            clock: {start: 1799460322.211095, length: 6.984996557235718}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:05:25.029903", null]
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
            plan: {order: [B, A], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *41
            - *42
            - &44 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *44
            - *44
            - *28
            - *45
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 2}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Ended: A}]
            trace:
            - *47
            - *48
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *39
            logs: {}
            state:
              clock: {start: 1799460316.5040476, length: 5.551857233047485}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:05:19.871009", null]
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
            clock: {start: 1799460340.1510742, length: 5.712743282318115}
            changes:
            - table: *18
              row: ["12", "1", "1", "2027-01-09 02:05:42.151012", null]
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
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *50, fault: null, steps: &61 [*29, *28, *51, *52, *29, *29, *29, *29, *29, *29, *29, *29, *29, *41, *42, *45, *53], events: &62 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 3}, {Answered: 16}, {Ended: A}], trace: &63 [*54, *55, *56, *57, *58, *59, [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 7], [{id: {actor: B, label: 3337949674, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [{id: {actor: B, label: 3337949674, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [{id: {actor: B, label: 3337949674, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [{id: {actor: B, label: 3337949674, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [{id: {actor: B, label: 3337949674, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 13], [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 14], [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 15], [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3], [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 16]], reached: 1, exchanges: [], endings: &64 {A: *17, B: *17}, logs: {}, state: {clock: {start: 1799460334.303845, length: 5.792606353759766}, changes: [{table: *18, row: ["10", "1", "2", "2027-01-09 02:05:38.578135", null], count: 1}, {table: *18, row: ["11", "1", "1", "2027-01-09 02:05:39.435862", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: &65 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Timeout}}, states: []}}, replay: {plan: *50, fault: null, steps: *61, events: *62, trace: *63, reached: 1, exchanges: [], endings: *64, logs: {}, state: {clock: {start: 1799460345.9935203, length: 5.687870502471924}, changes: [{table: *18, row: ["13", "1", "2", "2027-01-09 02:05:49.875926", null], count: 1}, {table: *18, row: ["14", "1", "1", "2027-01-09 02:05:50.944199", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: *65}}
    follow_ups:
    - - fail-open
      - 5
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*12, [&67 {file: shop.py, line: 47, function: null, is_package: false}, {file: shop.py, line: 40, function: poll, is_package: false}, &68 {file: shop.py, line: 47, function: advisory, is_package: false}, &69 {file: shop.py, line: 108, function: main, is_package: false}, &66 {file: shop.py, line: 122, function: null, is_package: false}]]
          - [*40, [&70 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, *66]]
          naming_table: [[3337949674, *67], [3337949674, *68], [3337949674, *69], [586979730, *70]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
