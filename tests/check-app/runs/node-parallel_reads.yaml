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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 42]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &33 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &34
        - &39 {slot: A, statement: &3 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &4 {Sql: [[SELECT count(*) FROM bookings, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM products, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &7 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &8 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 3}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: &63 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &15 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: &16 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &36
        - &51 [&64 {id: &22 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&65 {id: &23 {actor: A, label: 455534323, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [&66 {id: &24 {actor: A, label: 1599314987, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &100 [&54 {id: &25 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &116 [&55 {id: &98 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&56 {id: &103 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&57 {id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&58 {id: &17 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&59 {id: &18 {actor: B, label: 455534323, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&60 {id: &19 {actor: B, label: 1599314987, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &61 [{id: &20 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &62 [{id: &21 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &37 [&104 {slot: A, request: 'GET /parallel_reads?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &145 {slot: B, request: 'GET /parallel_reads?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &38 {A: &28 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &27 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798703731.6121533, length: 0.06867218017578125}
          changes:
          - table: &29
              name: orders
              columns: [&9 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &10 {name: created_at, is_key: false, data_type: "", is_generated: false}, &11 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 07:55:31.634692", null]
            count: 1
          - &30
            table: &12
              name: products
              columns: [*9, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *10, *11]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &31
            table: *12
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &32 [15693, 18092, 18537, 22340, 33905, 36069, 36445, 37277, 37381, 39457, 39815, 39963, 39971, 40131, 41031, 42497, 43365, 43725, 44277, 44983, 45151, 45253]
          delay_queues: []
          has_unread_keys: false
      - plan: &71 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &146
        - &72 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: B, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: B, statement: &99 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &147 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &148
        - &84 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &85 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &86 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &128 [&87 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &133 [&88 {id: &101 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&89 {id: &102 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&90 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&91 {id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&92 {id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&93 {id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &94 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &95 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &96 [&105 {slot: B, request: 'GET /parallel_reads?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &127 {slot: A, request: 'GET /parallel_reads?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &97 {A: *27, B: *28}
        logs: {}
        state:
          clock: {start: 1798703731.6885433, length: 0.06442594528198242}
          changes:
          - table: *29
            row: ["3", "1", "2", "2026-12-31 07:55:31.709252", null]
            count: 1
          - *30
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: *33
        fault: null
        steps: *34
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *38
        logs: {}
        state:
          clock: {start: 1798703731.7587614, length: 0.056346893310546875}
          changes:
          - table: *29
            row: ["4", "1", "1", "2026-12-31 07:55:31.776722", null]
            count: 1
          - *30
          - *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798703732.8545172, length: 0.05422472953796387}
            changes:
            - table: *29
              row: ["7", "1", "1", "2026-12-31 07:55:32.872372", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *39
          - *40
          - *41
          - *42
          - *43
          - *44
          - *45
          - *46
          - *47
          - *48
          - *49
          - *50
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *51
          - *52
          - *53
          - &67 [*54, 6]
          - &68 [*55, 7]
          - &69 [*56, 8]
          - &70 [*57, 9]
          - [*58, 3]
          - [*59, 4]
          - [*60, 5]
          - *61
          - *62
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798703732.9180138, length: 0.04035615921020508}
            changes:
            - table: *29
              row: ["8", "1", "1", "2026-12-31 07:55:32.938939", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798703732.9657795, length: 1.1551880836486816}
            changes:
            - table: *29
              row: ["9", "1", "1", "2026-12-31 07:55:32.983038", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *63, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*64, 3]
          - [*65, 4]
          - [*66, 5]
          - *67
          - *68
          - *69
          - *70
          - [*58, 0]
          - [*59, 1]
          - [*60, 2]
          - *61
          - *62
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798703734.1285243, length: 0.038005828857421875}
            changes:
            - table: *29
              row: ["10", "1", "1", "2026-12-31 07:55:34.150489", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *71
          fault: null
          steps:
          - *72
          - *73
          - *74
          - *75
          - *76
          - *77
          - *78
          - *79
          - *80
          - *81
          - *82
          - *83
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - *84
          - *85
          - *86
          - [*87, 6]
          - [*88, 7]
          - [*89, 8]
          - [*90, 9]
          - [*91, 3]
          - [*92, 4]
          - [*93, 5]
          - *94
          - *95
          reached: 0
          exchanges: *96
          endings: *97
          logs: {}
          state:
            clock: {start: 1798703734.174198, length: 0.0443415641784668}
            changes:
            - table: *29
              row: ["11", "1", "2", "2026-12-31 07:55:34.194286", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &106 {order: [A, B], pauses: [*98], swaps_workers: false}
            fault: null
            steps: &107
            - *39
            - *40
            - *41
            - *45
            - *46
            - &112 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - &113 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &114 {slot: B, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &115 {slot: B, statement: *99, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *47
            - *48
            events: &108 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &109
            - *51
            - *52
            - *53
            - *100
            - [&117 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&118 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&119 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&120 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&121 {id: *101, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&124 {id: *102, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&125 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *98, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&122 {id: *103, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&123 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &110 [*104, *105]
            endings: &111 {A: *28, B: *28}
            logs: {}
            state:
              clock: {start: 1798703731.8248472, length: 0.05846405029296875}
              changes:
              - table: *29
                row: ["5", "1", "2", "2026-12-31 07:55:31.868591", null]
                count: 1
              - table: *29
                row: ["6", "1", "1", "2026-12-31 07:55:31.846814", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *106
            fault: null
            steps: *107
            events: *108
            trace: *109
            reached: 1
            exchanges: *110
            endings: *111
            logs: {}
            state:
              clock: {start: 1798703734.2258127, length: 0.052217960357666016}
              changes:
              - table: *29
                row: ["12", "1", "2", "2026-12-31 07:55:34.26333", null]
                count: 1
              - table: *29
                row: ["13", "1", "1", "2026-12-31 07:55:34.243745", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*103], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *41
            - *45
            - *46
            - *47
            - *112
            - *43
            - *44
            - *113
            - *114
            - *48
            - *115
            - *50
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *51
            - *52
            - *53
            - *100
            - *116
            - [*117, 6]
            - [*118, 7]
            - [*119, 8]
            - [*120, 9]
            - [*121, 10]
            - [*122, 5]
            - &126 [*123, 11]
            - [{id: *102, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *110
            endings: *111
            logs: {}
            state:
              clock: {start: 1798703734.2871866, length: 0.07184982299804688}
              changes:
              - table: *29
                row: ["14", "1", "1", "2026-12-31 07:55:34.304364", null]
                count: 1
              - table: *29
                row: ["15", "1", "2", "2026-12-31 07:55:34.324319", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *41
            - *112
            - *43
            - *44
            - {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *99, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *16, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *51
            - *52
            - [*117, 3]
            - [*118, 4]
            - [*119, 5]
            - [*120, 6]
            - [*121, 7]
            - [*124, 8]
            - [*125, 9]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - *126
            reached: 1
            exchanges: [*127, *105]
            endings: *97
            logs: {}
            state:
              clock: {start: 1798703734.43818, length: 0.04740285873413086}
              changes:
              - table: *29
                row: ["18", "1", "2", "2026-12-31 07:55:34.471005", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*101], swaps_workers: false}
            fault: null
            steps:
            - *72
            - *73
            - *74
            - *78
            - *79
            - &129 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *76
            - *77
            - &130 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &131 {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &132 {slot: A, statement: *63, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            - *80
            - *81
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *84
            - *85
            - *86
            - *128
            - [&134 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&135 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&136 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&137 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&138 {id: *98, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&142 {id: *103, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&143 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *101, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&139 {id: *102, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&140 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &141 [*105, *104]
            endings: *111
            logs: {}
            state:
              clock: {start: 1798703734.5510762, length: 0.047332763671875}
              changes:
              - table: *29
                row: ["20", "1", "1", "2026-12-31 07:55:34.586948", null]
                count: 1
              - table: *29
                row: ["21", "1", "2", "2026-12-31 07:55:34.567312", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*102], swaps_workers: false}
            fault: null
            steps:
            - *72
            - *73
            - *74
            - *78
            - *79
            - *80
            - *129
            - *76
            - *77
            - *130
            - *131
            - *81
            - *132
            - *83
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *84
            - *85
            - *86
            - *128
            - *133
            - [*134, 6]
            - [*135, 7]
            - [*136, 8]
            - [*137, 9]
            - [*138, 10]
            - [*139, 5]
            - &144 [*140, 11]
            - [{id: *103, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *141
            endings: *111
            logs: {}
            state:
              clock: {start: 1798703734.6083753, length: 0.08614444732666016}
              changes:
              - table: *29
                row: ["22", "1", "2", "2026-12-31 07:55:34.628637", null]
                count: 1
              - table: *29
                row: ["23", "1", "1", "2026-12-31 07:55:34.656001", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *72
            - *73
            - *74
            - *129
            - *76
            - *77
            - {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *63, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *16, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *84
            - *85
            - [*134, 3]
            - [*135, 4]
            - [*136, 5]
            - [*137, 6]
            - [*138, 7]
            - [*142, 8]
            - [*143, 9]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - *144
            reached: 1
            exchanges: [*145, *104]
            endings: *38
            logs: {}
            state:
              clock: {start: 1798703734.779795, length: 0.05022621154785156}
              changes:
              - table: *29
                row: ["26", "1", "1", "2026-12-31 07:55:34.816105", null]
                count: 1
              - *30
              - *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798703735.688185, length: 0.06085777282714844}
            changes:
            - table: *29
              row: ["36", "1", "1", "2026-12-31 07:55:35.708005", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *71
          fault: null
          steps: *146
          events: *147
          trace: *148
          reached: 0
          exchanges: *96
          endings: *97
          logs: {}
          state:
            clock: {start: 1798703735.759306, length: 0.05674242973327637}
            changes:
            - table: *29
              row: ["37", "1", "2", "2026-12-31 07:55:35.78015", null]
              count: 1
            - *30
            - *31
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 10, errors: []}}]}}]]
  unchecked: []
  independent: []
  aborted: null
