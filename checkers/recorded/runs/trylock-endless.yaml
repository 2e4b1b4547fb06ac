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
    progress: {coverage: {run: [6, 24], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &28 {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_try_advisory_lock], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &54 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &25
        - &35 [&55 {id: &14 {actor: A, label: 3337949674, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [&56 {id: &15 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &27 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &37 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &12 {actor: B, label: 3337949674, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &26 {A: &17 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &16 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460362.0118232, length: 4.214330196380615}
          changes:
          - table: &18
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:06:02.802992", null]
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
          ports: &21 [21471, 22268, 27915, 29619, 33079, 34267, 35419, 37277, 37517, 37677, 37857, 38113, 40433, 40943, 42707, 43151, 43631, 43821, 44163, 44993, 45463, 45979]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &46 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &41
        - [&47 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&48 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &49 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &42 {A: *16, B: *17}
        logs: {}
        state:
          clock: {start: 1799460366.3239686, length: 5.596179008483887}
          changes:
          - table: *18
            row: ["3", "1", "2", "2027-01-09 02:06:08.282995", null]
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
          clock: {start: 1799460356.4192986, length: 5.476546049118042}
          changes:
          - table: *18
            row: ["1", "1", "1", "2027-01-09 02:05:58.852653", null]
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
            - *28
            - *29
            - *30
            - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &44 {Rows: {columns: [pg_try_advisory_lock], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *31
            - *31
            - *32
            - *33
            - *34
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Ended: B}]
            trace:
            - *35
            - *36
            - [&57 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &58 [{id: {actor: B, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &59 [{id: {actor: B, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &60 [{id: {actor: B, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&62 {id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [&63 {id: *37, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: &61 {actor: B, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [&64 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1799460372.0398986, length: 5.100977659225464}
              changes:
              - table: *18
                row: ["4", "1", "1", "2027-01-09 02:06:14.943052", null]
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
          count: 15
      - Reference:
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: []
          endings: *42
          logs: {}
          state:
            clock: {start: 1799460395.4176354, length: 12.527583599090576}
            changes:
            - table: *18
              row: ["8", "1", "2", "2027-01-09 02:06:40.690982", null]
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
            plan: {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - &45 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *44, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *45
            - *45
            - *28
            - {slot: B, statement: *46, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 3}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Ended: A}]
            trace:
            - [*47, 1]
            - [*48, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: {actor: A, label: 3337949674, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3337949674, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3337949674, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 3337949674, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: []
            endings: *42
            logs: {}
            state:
              clock: {start: 1799460388.1559553, length: 7.06827712059021}
              changes:
              - table: *18
                row: ["7", "1", "2", "2027-01-09 02:06:30.953745", null]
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
          count: 15
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *50, fault: null, steps: [&52 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *44, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *51, &65 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, &66 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *52, *53, &67 {slot: A, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 27}, {Answered: 28}, {Answered: 29}, {Answered: 30}, {Answered: 31}, {Answered: 32}, {Answered: 33}, {Answered: 34}, {Answered: 35}, {Answered: 36}, {Answered: 37}, {Answered: 38}, {Answered: 39}, {Answered: 40}, {Answered: 41}, {Answered: 42}, {Answered: 43}, {Answered: 44}, {Answered: 45}, {Answered: 46}, {Answered: 47}, {Answered: 48}, {Answered: 49}, {Answered: 50}, {Answered: 51}, {Answered: 52}, {Answered: 53}, {Answered: 54}, {Answered: 55}, {Answered: 56}, {Answered: 57}, {Answered: 58}, {Answered: 59}, {Answered: 60}, {Answered: 61}, {Answered: 62}, {Answered: 63}, {Answered: 64}, {Answered: 65}, {Answered: 66}, {Answered: 67}, {Answered: 68}, {Answered: 69}, {Answered: 70}, {Answered: 71}, {Answered: 72}, {Answered: 73}, {Answered: 74}, {Answered: 75}, {Answered: 76}, {Answered: 77}, {Answered: 78}, {Answered: 79}, {Answered: 80}, {Answered: 81}, {Answered: 82}, {Answered: 83}, {Answered: 84}, {Answered: 85}, {Answered: 86}, {Answered: 87}, {Answered: 88}, {Polled: B}, {Answered: 3}, {Answered: 90}, {Ended: A}, {Answered: 89}, {Answered: 91}, {Ended: B}], trace: [&68 [*55, 1], &69 [*56, 2], &70 [*57, 0], *58, *59, *60, [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 7], [{id: {actor: B, label: 3337949674, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8], [{id: {actor: B, label: 3337949674, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9], [{id: {actor: B, label: 3337949674, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10], [{id: {actor: B, label: 3337949674, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11], [{id: {actor: B, label: 3337949674, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12], [{id: {actor: B, label: 3337949674, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13], [{id: {actor: B, label: 3337949674, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14], [{id: {actor: B, label: 3337949674, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 15], [{id: {actor: B, label: 3337949674, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 16], [{id: {actor: B, label: 3337949674, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 17], [{id: {actor: B, label: 3337949674, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 18], [{id: {actor: B, label: 3337949674, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 19], [{id: {actor: B, label: 3337949674, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 20], [{id: {actor: B, label: 3337949674, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 21], [{id: {actor: B, label: 3337949674, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 22], [{id: {actor: B, label: 3337949674, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 23], [{id: {actor: B, label: 3337949674, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 24], [{id: {actor: B, label: 3337949674, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 25], [{id: {actor: B, label: 3337949674, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 26], [{id: {actor: B, label: 3337949674, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 27], [{id: {actor: B, label: 3337949674, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 28], [{id: {actor: B, label: 3337949674, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 29], [{id: {actor: B, label: 3337949674, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 30], [{id: {actor: B, label: 3337949674, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 31], [{id: {actor: B, label: 3337949674, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 32], [{id: {actor: B, label: 3337949674, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 33], [{id: {actor: B, label: 3337949674, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 34], [{id: {actor: B, label: 3337949674, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 35], [{id: {actor: B, label: 3337949674, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 36], [{id: {actor: B, label: 3337949674, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 37], [{id: {actor: B, label: 3337949674, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 38], [{id: {actor: B, label: 3337949674, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 39], [{id: {actor: B, label: 3337949674, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 40], [{id: {actor: B, label: 3337949674, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 41], [{id: {actor: B, label: 3337949674, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 42], [{id: {actor: B, label: 3337949674, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 43], [{id: {actor: B, label: 3337949674, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 44], [{id: {actor: B, label: 3337949674, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 45], [{id: {actor: B, label: 3337949674, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 46], [{id: {actor: B, label: 3337949674, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 47], [{id: {actor: B, label: 3337949674, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 48], [{id: {actor: B, label: 3337949674, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 49], [{id: {actor: B, label: 3337949674, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 50], [{id: {actor: B, label: 3337949674, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 51], [{id: {actor: B, label: 3337949674, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 52], [{id: {actor: B, label: 3337949674, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 53], [{id: {actor: B, label: 3337949674, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 54], [{id: {actor: B, label: 3337949674, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 55], [{id: {actor: B, label: 3337949674, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 56], [{id: {actor: B, label: 3337949674, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 57], [{id: {actor: B, label: 3337949674, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 58], [{id: {actor: B, label: 3337949674, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 59], [{id: {actor: B, label: 3337949674, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 60], [{id: {actor: B, label: 3337949674, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 61], [{id: {actor: B, label: 3337949674, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 62], [{id: {actor: B, label: 3337949674, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 63], [{id: {actor: B, label: 3337949674, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 64], [{id: {actor: B, label: 3337949674, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: false}, 65], [{id: {actor: B, label: 3337949674, occurrence: 63}, position: 1, pauses_before: 1, is_uncontended: false}, 66], [{id: {actor: B, label: 3337949674, occurrence: 64}, position: 1, pauses_before: 1, is_uncontended: false}, 67], [{id: {actor: B, label: 3337949674, occurrence: 65}, position: 1, pauses_before: 1, is_uncontended: false}, 68], [{id: {actor: B, label: 3337949674, occurrence: 66}, position: 1, pauses_before: 1, is_uncontended: false}, 69], [{id: {actor: B, label: 3337949674, occurrence: 67}, position: 1, pauses_before: 1, is_uncontended: false}, 70], [{id: {actor: B, label: 3337949674, occurrence: 68}, position: 1, pauses_before: 1, is_uncontended: false}, 71], [{id: {actor: B, label: 3337949674, occurrence: 69}, position: 1, pauses_before: 1, is_uncontended: false}, 72], [{id: {actor: B, label: 3337949674, occurrence: 70}, position: 1, pauses_before: 1, is_uncontended: false}, 73], [{id: {actor: B, label: 3337949674, occurrence: 71}, position: 1, pauses_before: 1, is_uncontended: false}, 74], [{id: {actor: B, label: 3337949674, occurrence: 72}, position: 1, pauses_before: 1, is_uncontended: false}, 75], [{id: {actor: B, label: 3337949674, occurrence: 73}, position: 1, pauses_before: 1, is_uncontended: false}, 76], [{id: {actor: B, label: 3337949674, occurrence: 74}, position: 1, pauses_before: 1, is_uncontended: false}, 77], [{id: {actor: B, label: 3337949674, occurrence: 75}, position: 1, pauses_before: 1, is_uncontended: false}, 78], [{id: {actor: B, label: 3337949674, occurrence: 76}, position: 1, pauses_before: 1, is_uncontended: false}, 79], [{id: {actor: B, label: 3337949674, occurrence: 77}, position: 1, pauses_before: 1, is_uncontended: false}, 80], [{id: {actor: B, label: 3337949674, occurrence: 78}, position: 1, pauses_before: 1, is_uncontended: false}, 81], [{id: {actor: B, label: 3337949674, occurrence: 79}, position: 1, pauses_before: 1, is_uncontended: false}, 82], [{id: {actor: B, label: 3337949674, occurrence: 80}, position: 1, pauses_before: 1, is_uncontended: false}, 83], [{id: {actor: B, label: 3337949674, occurrence: 81}, position: 1, pauses_before: 1, is_uncontended: false}, 84], [{id: {actor: B, label: 3337949674, occurrence: 82}, position: 1, pauses_before: 1, is_uncontended: false}, 85], [{id: {actor: B, label: 3337949674, occurrence: 83}, position: 1, pauses_before: 1, is_uncontended: false}, 86], [{id: {actor: B, label: 3337949674, occurrence: 84}, position: 1, pauses_before: 1, is_uncontended: false}, 87], [{id: {actor: B, label: 3337949674, occurrence: 85}, position: 1, pauses_before: 1, is_uncontended: false}, 88], [*62, 3], [*63, 90], [{id: {actor: B, label: 3337949674, occurrence: 86}, position: 1, pauses_before: 1, is_uncontended: true}, 89], [*64, 91]], reached: 1, exchanges: [], endings: *26, logs: {}, state: {clock: {start: 1799460550.527359, length: 17.705384492874146}, changes: [{table: *18, row: ["35", "1", "1", "2027-01-09 02:09:25.079048", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Timeout}}, states: []}}, replay: null}
      - SqlTrial: {statement: SELECT pg_try_advisory_lock(1), run: {plan: *50, fault: null, steps: [{slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: column "locklab_source_probe" does not exist, conflict: null}}, transaction: null, request: null, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}, *51, *65, *66, *67], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}], trace: [*68, *69, *70, [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3], [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]], reached: 1, exchanges: [], endings: {A: *17, B: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "Traceback (most recent call last):\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 122, in <module>\n    main(*sys.argv[1:])\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 108, in main\n    is_locked = globals()[lock]()\n                ^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 51, in endless\n    return advisory(tries=sys.maxsize)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in advisory\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 40, in poll\n    if attempt():\n       ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 47, in <lambda>\n    return poll(lambda: sql(\"SELECT pg_try_advisory_lock(1)\"), tries)\n                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/trylocks/shop.py\", line 33, in sql\n    cursor.execute(statement, values or None)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.UndefinedColumn: column \"locklab_source_probe\" does not exist\nLINE 1: SELECT pg_try_advisory_lock(1)\n               ^\n"}}, logs: {}, state: {clock: {start: 1799460568.3472517, length: 6.384900093078613}, changes: [{table: *18, row: ["36", "1", "1", "2027-01-09 02:09:33.070268", null], count: 1}, *19, *20], calls: [], violation: null, keys: [], expired_keys: [], ports: *21, delay_queues: [], has_unread_keys: false}, lock_watch: {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 3337949674, failure: Error}}, states: []}}, replay: null}
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
