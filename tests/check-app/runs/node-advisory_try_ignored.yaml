Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [2, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &41
        - &25 {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_xact_lock(1) AS ok, []]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [ok], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &11 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &58 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &43
        - &49 [&60 {id: &16 {actor: A, label: 1367025067, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [&61 {id: &17 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [&62 {id: &30 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &88 [&52 {id: &31 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&53 {id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: &13 {actor: B, label: 1367025067, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &55 [{id: &14 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &56 [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &44 [&32 {slot: A, request: 'GET /advisory_try_ignored?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &65 {slot: B, request: 'GET /advisory_try_ignored?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &45 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583709.3564708, length: 0.26517271995544434}
          changes:
          - table: &21
              name: orders
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &7 {name: created_at, is_key: false, data_type: "", is_generated: false}, &8 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:35:09.436734", null]
            count: 1
          - &22
            table: &9
              name: products
              columns: [*6, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *7, *8]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &23
            table: *9
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [17831, 21077, 24148, 27415, 33049, 33285, 33335, 33687, 35481, 35741, 37641, 38699, 39907, 40429, 41035, 41087, 41521, 43115, 43799, 43903, 45375, 46203]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &33 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &77 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &67 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &68 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &69 [{id: &38 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &98 [&70 {id: &39 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&71 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&72 {id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &73 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &74 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &75 [&40 {slot: B, request: 'GET /advisory_try_ignored?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /advisory_try_ignored?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &76 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798583709.634648, length: 0.16521334648132324}
          changes:
          - table: *21
            row: ["3", "1", "2", "2026-12-29 22:35:09.669483", null]
            count: 1
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *25
        - *26
        - *27
        - *28
        - *29
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [*32]
        endings: {A: *20}
        logs: {}
        state:
          clock: {start: 1798583709.8274257, length: 0.14070796966552734}
          changes:
          - table: *21
            row: ["4", "1", "1", "2026-12-29 22:35:09.914362", null]
            count: 1
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *33
        - *34
        - *35
        - *36
        - *37
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [*40]
        endings: {B: *20}
        logs: {}
        state:
          clock: {start: 1798583709.9826958, length: 0.09563422203063965}
          changes:
          - table: *21
            row: ["5", "1", "2", "2026-12-29 22:35:10.037668", null]
            count: 1
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *41
        events: *42
        trace: *43
        reached: 0
        exchanges: *44
        endings: *45
        logs: {}
        state:
          clock: {start: 1798583710.0939033, length: 0.20500540733337402}
          changes:
          - table: *21
            row: ["6", "1", "1", "2026-12-29 22:35:10.130997", null]
            count: 1
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583710.8143919, length: 0.27385520935058594}
            changes:
            - table: *21
              row: ["9", "1", "1", "2026-12-29 22:35:10.877811", null]
              count: 1
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *25
          - *26
          - *27
          - *46
          - *28
          - *29
          - *47
          - *48
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *49
          - *50
          - *51
          - &63 [*52, 4]
          - &64 [*53, 5]
          - [*54, 3]
          - *55
          - *56
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583711.114607, length: 0.22635602951049805}
            changes:
            - table: *21
              row: ["10", "1", "1", "2026-12-29 22:35:11.195397", null]
              count: 1
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583711.3956585, length: 1.311830997467041}
            changes:
            - table: *21
              row: ["11", "1", "1", "2026-12-29 22:35:11.461587", null]
              count: 1
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *33
          - *57
          - &94 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &95 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &96 {slot: A, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *59
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - [*60, 1]
          - [*61, 2]
          - [*62, 3]
          - *63
          - *64
          - [*54, 0]
          - *55
          - *56
          reached: 0
          exchanges: [*65, *32]
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583712.74861, length: 0.3033626079559326}
            changes:
            - table: *21
              row: ["12", "1", "1", "2026-12-29 22:35:12.891068", null]
              count: 1
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *33
          - *34
          - *35
          - *57
          - *36
          - *37
          - *66
          - *59
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *67
          - *68
          - *69
          - [*70, 4]
          - [*71, 5]
          - [*72, 3]
          - *73
          - *74
          reached: 0
          exchanges: *75
          endings: *76
          logs: {}
          state:
            clock: {start: 1798583713.0989828, length: 0.21756386756896973}
            changes:
            - table: *21
              row: ["13", "1", "2", "2026-12-29 22:35:13.182785", null]
              count: 1
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &78 {order: [A, B], pauses: [*30]}
            fault: null
            steps: &79
            - *25
            - *26
            - *27
            - &84 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &93 {Rows: {columns: [ok], first: ["'f'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: B, statement: *77, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *28
            - *29
            events: &80 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &81
            - *49
            - *50
            - [&89 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&90 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&91 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&92 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &82 [*32, *40]
            endings: &83 {A: *20, B: *20}
            logs: {}
            state:
              clock: {start: 1798583710.3733127, length: 0.39852094650268555}
              changes:
              - table: *21
                row: ["7", "1", "2", "2026-12-29 22:35:10.62096", null]
                count: 1
              - table: *21
                row: ["8", "1", "1", "2026-12-29 22:35:10.468882", null]
                count: 1
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *78
            fault: null
            steps: *79
            events: *80
            trace: *81
            reached: 1
            exchanges: *82
            endings: *83
            logs: {}
            state:
              clock: {start: 1798583713.354042, length: 0.3268601894378662}
              changes:
              - table: *21
                row: ["14", "1", "2", "2026-12-29 22:35:13.53924", null]
                count: 1
              - table: *21
                row: ["15", "1", "1", "2026-12-29 22:35:13.424829", null]
                count: 1
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18]}
            fault: null
            steps:
            - *25
            - *26
            - *27
            - *28
            - *29
            - *84
            - *85
            - *86
            - *87
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *49
            - *50
            - *51
            - *88
            - [*89, 5]
            - [*90, 6]
            - [*91, 7]
            - [*92, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *82
            endings: *83
            logs: {}
            state:
              clock: {start: 1798583713.714675, length: 0.2809104919433594}
              changes:
              - table: *21
                row: ["16", "1", "1", "2026-12-29 22:35:13.777412", null]
                count: 1
              - table: *21
                row: ["17", "1", "2", "2026-12-29 22:35:13.899142", null]
                count: 1
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38]}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - &97 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *93, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            - *95
            - *96
            - *59
            - *36
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *67
            - *68
            - [&99 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&100 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&101 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&102 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &103 [*40, *32]
            endings: *83
            logs: {}
            state:
              clock: {start: 1798583714.0203583, length: 0.29187774658203125}
              changes:
              - table: *21
                row: ["18", "1", "1", "2026-12-29 22:35:14.177553", null]
                count: 1
              - table: *21
                row: ["19", "1", "2", "2026-12-29 22:35:14.083313", null]
                count: 1
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - *36
            - *37
            - *97
            - *94
            - *95
            - *96
            - *59
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *67
            - *68
            - *69
            - *98
            - [*99, 5]
            - [*100, 6]
            - [*101, 7]
            - [*102, 4]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *103
            endings: *83
            logs: {}
            state:
              clock: {start: 1798583714.3550122, length: 0.39357972145080566}
              changes:
              - table: *21
                row: ["20", "1", "2", "2026-12-29 22:35:14.434364", null]
                count: 1
              - table: *21
                row: ["21", "1", "1", "2026-12-29 22:35:14.58067", null]
                count: 1
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
