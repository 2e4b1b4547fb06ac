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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 30]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &30 {slot: A, statement: &2 {Sql: [[SELECT id FROM products WHERE id = 2 FOR UPDATE NOWAIT, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &61 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &27
        - &36 [&63 {id: &15 {actor: A, label: 2294040854, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [&64 {id: &16 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &29 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &38 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &12 {actor: B, label: 2294040854, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &13 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &14 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &28 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: "sold out\n"}}
        logs: {}
        state:
          clock: {start: 1799460465.5503826, length: 5.484028339385986}
          changes:
          - table: &20
              name: orders
              columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &6 {name: created_at, is_key: false, data_type: "", is_generated: false}, &7 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2027-01-09 02:07:47.539038", null]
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
          ports: &23 [15470, 24275, 27765, 28760, 33679, 33853, 35439, 36331, 36633, 36885, 38153, 38927, 39409, 40921, 42607, 43045, 43795, 44641, 44789, 45427, 45447, 45825]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &48 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &58 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &59 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1799460471.073226, length: 4.399009466171265}
          changes:
          - table: *20
            row: ["3", "1", "2", "2027-01-09 02:07:52.375053", null]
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
          clock: {start: 1799460461.8513534, length: 3.6036880016326904}
          changes:
          - table: *20
            row: ["1", "1", "1", "2027-01-09 02:07:44.254355", null]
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
            plan: &39 {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *32
            - &40 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &33 {Error: {message: could not obtain lock on row in relation "products", conflict: LockTimeout}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Polled: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 10}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *36
            - *37
            - &49 [&65 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &50 [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &51 [{id: {actor: B, label: 2294040854, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &52 [{id: {actor: B, label: 2093668477, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &53 [{id: {actor: B, label: 2294040854, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &54 [{id: {actor: B, label: 2093668477, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &55 [{id: {actor: B, label: 2294040854, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [{id: &56 {actor: B, label: 2093668477, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: &57 {actor: B, label: 2294040854, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: []
            endings: *28
            logs: {}
            state:
              clock: {start: 1799460475.6685426, length: 6.072507381439209}
              changes:
              - table: *20
                row: ["4", "1", "1", "2027-01-09 02:07:57.292764", null]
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
            clock: {start: 1799460507.5942433, length: 8.716216802597046}
            changes:
            - table: *20
              row: ["10", "1", "1", "2027-01-09 02:08:30.527927", null]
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
      - SqlTrial: {statement: SELECT id FROM products WHERE id = 2 FOR UPDATE NOWAIT, run: {plan: *39, fault: null, steps: [*30, *31, *32, *40, *41, *42, *43, *44, *45, *46, *47, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 8, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 8, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 9, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 9, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 10, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 10, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 11, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 11, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *34, *35], events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Ended: B}, {Answered: 2}, {Answered: 26}, {Answered: 27}, {Ended: A}], trace: [*36, *37, *49, *50, *51, *52, *53, *54, *55, &66 [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 10], &67 [{id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 11], &68 [{id: {actor: B, label: 2093668477, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 12], &69 [{id: {actor: B, label: 2294040854, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 13], &70 [{id: {actor: B, label: 2093668477, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 14], &71 [{id: {actor: B, label: 2294040854, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 15], &72 [{id: {actor: B, label: 2093668477, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 16], &73 [{id: {actor: B, label: 2294040854, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 17], &74 [{id: {actor: B, label: 2093668477, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 18], &75 [{id: {actor: B, label: 2294040854, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 19], &76 [{id: {actor: B, label: 2093668477, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 20], &77 [{id: {actor: B, label: 2294040854, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 21], &78 [{id: {actor: B, label: 2093668477, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 22], &79 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 23], &80 [{id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 24], &81 [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 25], [&82 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 2], &83 [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 26], &84 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 27]], reached: 1, exchanges: [], endings: &85 {A: *19, B: *19}, logs: {}, state: {clock: {start: 1799460499.2115698, length: 8.228822946548462}, changes: [{table: *20, row: ["8", "1", "2", "2027-01-09 02:08:24.332903", null], count: 1}, {table: *20, row: ["9", "1", "1", "2027-01-09 02:08:22.330997", null], count: 1}, *21, *22], calls: [], violation: null, keys: [], expired_keys: [], ports: *23, delay_queues: [], has_unread_keys: false}, lock_watch: &86 {conditions: {keys: [], expiring: [], is_real_time: false, sql_denial: {acquire: 2294040854, failure: Timeout}}, states: []}}, replay: {plan: *39, fault: null, steps: [{slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *60, {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 8, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 8, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 9, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 9, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 10, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 10, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 11, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 11, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: B, statement: *48, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, {slot: A, statement: *61, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}, *62], events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Ended: B}, {Answered: 3}, {Answered: 26}, {Answered: 27}, {Ended: A}], trace: [[*63, 1], [*64, 2], [*65, 0], *50, *51, *52, *53, *54, *55, *66, *67, *68, *69, *70, *71, *72, *73, *74, *75, *76, *77, *78, *79, *80, *81, [*82, 3], *83, *84], reached: 1, exchanges: [], endings: *85, logs: {}, state: {clock: {start: 1799460516.4394534, length: 6.446722030639648}, changes: [{table: *20, row: ["11", "1", "2", "2027-01-09 02:08:41.507525", null], count: 1}, {table: *20, row: ["12", "1", "1", "2027-01-09 02:08:39.663012", null], count: 1}, *21, *22], calls: [], violation: null, keys: [], expired_keys: [], ports: *23, delay_queues: [], has_unread_keys: false}, lock_watch: *86}}
    follow_ups: [[fail-open, 4, {window_end: null, sources: {was_tried: true, traces: [[*58, [{file: shop.py, line: 33, function: sql, is_package: false}, &87 {file: shop.py, line: 100, function: sell, is_package: false}, {file: shop.py, line: 114, function: main, is_package: false}, {file: shop.py, line: 122, function: null, is_package: false}]]], naming_table: [[586979730, *87]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
