Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [4, 22]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &53
        - &33 {slot: A, statement: &3 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &4 {Sql: [[SELECT count(*) FROM bookings, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM products, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &7 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &8 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 3}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &116 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &15 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: &16 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &55
        - &63 [{id: &22 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: &23 {actor: A, label: 455534323, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [{id: &24 {actor: A, label: 1599314987, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &75 [&66 {id: &25 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [&67 {id: &40 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&68 {id: &41 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&69 {id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&70 {id: &17 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&71 {id: &18 {actor: B, label: 455534323, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&72 {id: &19 {actor: B, label: 1599314987, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &73 [{id: &20 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &74 [{id: &21 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &56 [&42 {slot: A, request: 'GET /parallel_reads?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /parallel_reads?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &57 {A: &28 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &27 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583678.2171268, length: 0.2855839729309082}
          changes:
          - table: &29
              name: orders
              columns: [&9 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &10 {name: created_at, is_key: false, data_type: "", is_generated: false}, &11 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:34:38.311737", null]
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
          ports: &32 [13974, 14816, 18384, 21728, 32811, 32915, 33395, 33625, 34085, 35799, 36593, 37499, 38347, 39383, 39655, 40949, 41791, 42443, 42789, 44547, 44637, 44887]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &43 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: &98 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - &84 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &85 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &86 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &117 [&87 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &122 [&88 {id: &50 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&89 {id: &51 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&90 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&91 {id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&92 {id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&93 {id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &94 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &95 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &96 [&52 {slot: B, request: 'GET /parallel_reads?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /parallel_reads?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &97 {A: *27, B: *28}
        logs: {}
        state:
          clock: {start: 1798583678.5412514, length: 0.2757871150970459}
          changes:
          - table: *29
            row: ["3", "1", "2", "2026-12-29 22:34:38.629879", null]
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *33
        - *34
        - *35
        - *36
        - *37
        - *38
        - *39
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *40, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*42]
        endings: {A: *28}
        logs: {}
        state:
          clock: {start: 1798583678.8450694, length: 0.17495512962341309}
          changes:
          - table: *29
            row: ["4", "1", "1", "2026-12-29 22:34:38.963995", null]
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
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *43
        - *44
        - *45
        - *46
        - *47
        - *48
        - *49
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace:
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *50, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [*52]
        endings: {B: *28}
        logs: {}
        state:
          clock: {start: 1798583679.0775905, length: 0.15604496002197266}
          changes:
          - table: *29
            row: ["5", "1", "2", "2026-12-29 22:34:39.186177", null]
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
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *53
        events: *54
        trace: *55
        reached: 0
        exchanges: *56
        endings: *57
        logs: {}
        state:
          clock: {start: 1798583679.265704, length: 0.2464444637298584}
          changes:
          - table: *29
            row: ["6", "1", "1", "2026-12-29 22:34:39.343759", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798583679.9746978, length: 0.35419368743896484}
            changes:
            - table: *29
              row: ["9", "1", "1", "2026-12-29 22:34:40.075637", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - *58
          - *59
          - *60
          - *36
          - *37
          - *38
          - *39
          - *61
          - *62
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *63
          - *64
          - *65
          - [*66, 6]
          - [*67, 7]
          - &77 [*68, 8]
          - &78 [*69, 9]
          - [*70, 3]
          - [*71, 4]
          - [*72, 5]
          - *73
          - *74
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798583680.3862503, length: 0.19600272178649902}
            changes:
            - table: *29
              row: ["10", "1", "1", "2026-12-29 22:34:40.480294", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798583680.6041813, length: 1.523653268814087}
            changes:
            - table: *29
              row: ["11", "1", "1", "2026-12-29 22:34:40.716385", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - *36
          - *37
          - *58
          - *59
          - *60
          - *38
          - *39
          - *61
          - *62
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *63
          - *64
          - *65
          - *75
          - *76
          - *77
          - *78
          - [*70, 5]
          - [*71, 6]
          - [*72, 7]
          - *73
          - *74
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798583682.1984403, length: 0.3217346668243408}
            changes:
            - table: *29
              row: ["12", "1", "1", "2026-12-29 22:34:42.355568", null]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *43
          - *44
          - *45
          - *79
          - *80
          - *81
          - *46
          - *47
          - *48
          - *49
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
            clock: {start: 1798583682.564628, length: 0.2605445384979248}
            changes:
            - table: *29
              row: ["13", "1", "2", "2026-12-29 22:34:42.695747", null]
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
            plan: &99 {order: [A, B], pauses: [*40]}
            fault: null
            steps: &100
            - *33
            - *34
            - *35
            - *36
            - *37
            - &105 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *59
            - *60
            - &106 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &107 {slot: B, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &108 {slot: B, statement: *98, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - *38
            - *39
            events: &101 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &102
            - *63
            - *64
            - *65
            - *75
            - [&109 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&110 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&111 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&112 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&113 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&114 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&115 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &103 [*42, *52]
            endings: &104 {A: *28, B: *28}
            logs: {}
            state:
              clock: {start: 1798583679.5710053, length: 0.3667612075805664}
              changes:
              - table: *29
                row: ["7", "1", "2", "2026-12-29 22:34:39.807425", null]
                count: 1
              - table: *29
                row: ["8", "1", "1", "2026-12-29 22:34:39.705297", null]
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
          - plan: *99
            fault: null
            steps: *100
            events: *101
            trace: *102
            reached: 1
            exchanges: *103
            endings: *104
            logs: {}
            state:
              clock: {start: 1798583682.861253, length: 0.37717604637145996}
              changes:
              - table: *29
                row: ["14", "1", "2", "2026-12-29 22:34:43.05957", null]
                count: 1
              - table: *29
                row: ["15", "1", "1", "2026-12-29 22:34:42.962048", null]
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
            plan: {order: [A, B], pauses: [*41]}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - *36
            - *37
            - *38
            - *105
            - *59
            - *60
            - *106
            - *107
            - *39
            - *108
            - *62
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *63
            - *64
            - *65
            - *75
            - *76
            - [*109, 6]
            - [*110, 7]
            - [*111, 8]
            - [*112, 9]
            - [*113, 10]
            - [*114, 5]
            - [*115, 11]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *103
            endings: *104
            logs: {}
            state:
              clock: {start: 1798583683.2997162, length: 0.3872671127319336}
              changes:
              - table: *29
                row: ["16", "1", "1", "2026-12-29 22:34:43.385127", null]
                count: 1
              - table: *29
                row: ["17", "1", "2", "2026-12-29 22:34:43.543233", null]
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
            plan: {order: [B, A], pauses: [*50]}
            fault: null
            steps:
            - *43
            - *44
            - *45
            - *46
            - *47
            - &118 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *80
            - *81
            - &119 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &120 {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &121 {slot: A, statement: *116, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *83
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *84
            - *85
            - *86
            - *117
            - [&123 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&124 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&125 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&126 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&127 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&128 {id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&129 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &130 [*52, *42]
            endings: *104
            logs: {}
            state:
              clock: {start: 1798583684.062748, length: 0.3282036781311035}
              changes:
              - table: *29
                row: ["20", "1", "1", "2026-12-29 22:34:44.28081", null]
                count: 1
              - table: *29
                row: ["21", "1", "2", "2026-12-29 22:34:44.175706", null]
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*51]}
            fault: null
            steps:
            - *43
            - *44
            - *45
            - *46
            - *47
            - *48
            - *118
            - *80
            - *81
            - *119
            - *120
            - *49
            - *121
            - *83
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *84
            - *85
            - *86
            - *117
            - *122
            - [*123, 6]
            - [*124, 7]
            - [*125, 8]
            - [*126, 9]
            - [*127, 10]
            - [*128, 5]
            - [*129, 11]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *130
            endings: *104
            logs: {}
            state:
              clock: {start: 1798583684.4184146, length: 0.31243085861206055}
              changes:
              - table: *29
                row: ["22", "1", "2", "2026-12-29 22:34:44.504625", null]
                count: 1
              - table: *29
                row: ["23", "1", "1", "2026-12-29 22:34:44.613396", null]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
