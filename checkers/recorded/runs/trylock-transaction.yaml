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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &30 {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_xact_lock($1), ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_try_advisory_xact_lock], first: ["'t'"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &58 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &27
        - &39 [&60 {id: &15 {actor: A, label: 827436877, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [&61 {id: &16 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &29 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &41 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &12 {actor: B, label: 827436877, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &14 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &28 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460370.6035376, length: 6.596576452255249}
          changes:
          - table: &20
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:06:12.631484", null]
            count: 1
          - &21
            table: &8
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *6, *7]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &22
            table: *8
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [18026, 19195, 26353, 26930, 33159, 33231, 34749, 36403, 36711, 37751, 38001, 38007, 38459, 38979, 41889, 42379, 42663, 43663, 44543, 44597, 44977, 46483]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: &44 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &50 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &51 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1799460377.3474493, length: 7.476763725280762}
          changes:
          - table: *20
            row: ["3", "1", "2", "2027-01-09 02:06:19.972255", null]
            count: 1
          - *21
          - *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: []
        endings: *28
        logs: {}
        state:
          clock: {start: 1799460363.930592, length: 6.5657126903533936}
          changes:
          - table: *20
            row: ["1", "1", "1", "2027-01-09 02:06:06.157101", null]
            count: 1
          - *21
          - *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &42 {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *32
            - &43 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &33 {Rows: {columns: [pg_try_advisory_xact_lock], first: ["'f'"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *34
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *39
            - *40
            - &45 [&62 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &46 [{id: {actor: B, label: 827436877, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &47 [{id: {actor: B, label: 827436877, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &48 [{id: {actor: B, label: 827436877, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: &49 {actor: B, label: 827436877, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *28
            logs: {}
            state:
              clock: {start: 1799460385.011437, length: 5.755108118057251}
              changes:
              - table: *20
                row: ["4", "1", "1", "2027-01-09 02:06:27.86437", null]
                count: 1
              - *21
              - *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *28
          logs: {}
          state:
            clock: {start: 1799460426.192688, length: 6.21362042427063}
            changes:
            - table: *20
              row: ["10", "1", "1", "2027-01-09 02:07:08.15099", null]
              count: 1
            - *21
            - *22
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - SqlTrial: {statement: SELECT pg_try_advisory_xact_lock(1), run: {plan: *42, fault: null, steps: [*30, *31, *32, *43, *34, *34, *34, *34, *34, *34, *34, *34, *34, {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *38, *35, *36], events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}, {Answered: 2}, {Answered: 17}, {Answered: 18}, {Ended: A}], trace: [*39, *40, *45, *46, *47, *48, &63 [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 7], &64 [{id: {actor: B, label: 827436877, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], &65 [{id: {actor: B, label: 827436877, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], &66 [{id: {actor: B, label: 827436877, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], &67 [{id: {actor: B, label: 827436877, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], &68 [{id: {actor: B, label: 827436877, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], &69 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 13], &70 [{id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 14], &71 [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 15], &72 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 16], [&73 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 2], &74 [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 17], &75 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 18]], reached: 1, exchanges: [], endings: &76 {A: *19, B: *19}, logs: {}, state: {clock: {start: 1799460417.0687985, length: 9.053349256515503}, changes: [{table: *20, row: ["8", "1", "2", "2027-01-09 02:07:02.713566", null], count: 1}, {table: *20, row: ["9", "1", "1", "2027-01-09 02:07:02.547129", null], count: 1}, *21, *22], calls: [], violation: null, keys: [], expired_keys: [], ports: *23, delay_queues: [], has_unread_keys: false}, lock_watch: &77 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 827436877, failure: Timeout}}, states: []}}, replay: {plan: *42, fault: null, steps: [{slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *52, {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &53 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *53, *53, *53, *53, *53, *53, *53, *53, *54, *55, *56, *57, {slot: A, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *59], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}, {Answered: 3}, {Answered: 17}, {Answered: 18}, {Ended: A}], trace: [[*60, 1], [*61, 2], [*62, 0], *46, *47, *48, *63, *64, *65, *66, *67, *68, *69, *70, *71, *72, [*73, 3], *74, *75], reached: 1, exchanges: [], endings: *76, logs: {}, state: {clock: {start: 1799460432.4737728, length: 5.438498258590698}, changes: [{table: *20, row: ["11", "1", "2", "2027-01-09 02:07:14.958956", null], count: 1}, {table: *20, row: ["12", "1", "1", "2027-01-09 02:07:15.030971", null], count: 1}, *21, *22], calls: [], violation: null, keys: [], expired_keys: [], ports: *23, delay_queues: [], has_unread_keys: false}, lock_watch: *77}}
    follow_ups:
    - - fail-open
      - 4
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*12, [&79 {file: shop.py, line: 56, function: null, is_package: false}, {file: shop.py, line: 40, function: poll, is_package: false}, &80 {file: shop.py, line: 56, function: transaction, is_package: false}, &81 {file: shop.py, line: 108, function: main, is_package: false}, &78 {file: shop.py, line: 122, function: null, is_package: false}]]
          - [*50, [&82 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, *78]]
          naming_table: [[827436877, *79], [827436877, *80], [827436877, *81], [586979730, *82]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
