Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, locks, orders, products, redemptions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {bookings: ["1:id"], locks: ["1:name"], orders: ["1:id"], products: ["1:id"], redemptions: ["1:id"]}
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
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: A, statement: &2 {Sql: [[INSERT INTO locks VALUES ('stock') ON CONFLICT DO NOTHING RETURNING 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &32 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[DELETE FROM locks, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[DELETE FROM locks, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - [&35 {id: &14 {actor: A, label: 44120230, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&36 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &28 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &37 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &16 {actor: A, label: 4108981486, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &11 {actor: B, label: 44120230, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &13 {actor: B, label: 4108981486, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &27 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460472.53997, length: 5.755653619766235}
          changes:
          - table: &19
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:07:54.40022", null]
            count: 1
          - &20
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &21
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [14444, 17019, 19207, 24867, 32937, 34165, 34349, 34385, 35043, 35447, 36951, 37205, 38409, 38679, 39557, 39805, 40891, 41269, 43713, 44025, 45133, 46875]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[DELETE FROM locks, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {Sql: [[DELETE FROM locks, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &52 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &53 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1799460478.471626, length: 9.166078805923462}
          changes:
          - table: *19
            row: ["3", "1", "2", "2027-01-09 02:08:01.834506", null]
            count: 1
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: []
        endings: *27
        logs: {}
        state:
          clock: {start: 1799460467.211326, length: 5.241177797317505}
          changes:
          - table: *19
            row: ["1", "1", "1", "2027-01-09 02:07:49.187023", null]
            count: 1
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &38 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - &39 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *30
            - *30
            - *31
            - &44 {slot: A, statement: *32, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - &45 [*35, 1]
            - &46 [*36, 2]
            - &47 [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &48 [{id: {actor: B, label: 44120230, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &49 [{id: {actor: B, label: 44120230, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &50 [{id: {actor: B, label: 44120230, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: &51 {actor: B, label: 44120230, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1799460487.8640614, length: 5.531228542327881}
              changes:
              - table: *19
                row: ["4", "1", "1", "2027-01-09 02:08:11.435665", null]
                count: 1
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1799460520.3671598, length: 7.346579313278198}
            changes:
            - table: *19
              row: ["10", "1", "1", "2027-01-09 02:08:42.475138", null]
              count: 1
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - SqlTrial: {statement: INSERT INTO locks VALUES ('stock') ON CONFLICT DO NOTHING RETURNING 1, run: {plan: *38, fault: null, steps: &54 [*30, *29, *39, *40, *30, *30, *30, *30, *30, *30, *30, *30, *30, *41, *42, *43, *44, *33], events: &55 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 3}, {Answered: 16}, {Answered: 17}, {Ended: A}], trace: &56 [*45, *46, *47, *48, *49, *50, [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 7], [{id: {actor: B, label: 44120230, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [{id: {actor: B, label: 44120230, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [{id: {actor: B, label: 44120230, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [{id: {actor: B, label: 44120230, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [{id: {actor: B, label: 44120230, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 13], [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 14], [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 15], [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 3], [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 16], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 17]], reached: 1, exchanges: [], endings: &57 {A: *18, B: *18}, logs: {}, state: {clock: {start: 1799460512.2791328, length: 7.936341285705566}, changes: [{table: *19, row: ["8", "1", "2", "2027-01-09 02:08:37.443476", null], count: 1}, {table: *19, row: ["9", "1", "1", "2027-01-09 02:08:38.827023", null], count: 1}, *20, *21], calls: [], violation: null, keys: [], expired_keys: [], ports: *22, delay_queues: [], has_unread_keys: false}, lock_watch: &58 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 44120230, failure: Timeout}}, states: []}}, replay: {plan: *38, fault: null, steps: *54, events: *55, trace: *56, reached: 1, exchanges: [], endings: *57, logs: {}, state: {clock: {start: 1799460527.8963583, length: 7.873132944107056}, changes: [{table: *19, row: ["11", "1", "2", "2027-01-09 02:08:53.396621", null], count: 1}, {table: *19, row: ["12", "1", "1", "2027-01-09 02:08:54.924771", null], count: 1}, *20, *21], calls: [], violation: null, keys: [], expired_keys: [], ports: *22, delay_queues: [], has_unread_keys: false}, lock_watch: *58}}
    follow_ups:
    - - fail-open
      - 4
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*11, [&60 {file: shop.py, line: 93, function: null, is_package: false}, {file: shop.py, line: 40, function: poll, is_package: false}, &61 {file: shop.py, line: 93, function: row, is_package: false}, &62 {file: shop.py, line: 108, function: main, is_package: false}, &59 {file: shop.py, line: 122, function: null, is_package: false}]]
          - [*52, [&63 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, *59]]
          naming_table: [[44120230, *60], [44120230, *61], [44120230, *62], [586979730, *63]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
