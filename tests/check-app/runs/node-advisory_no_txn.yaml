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
        - &25 {slot: A, statement: &2 {Sql: [[SELECT pg_advisory_xact_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &5 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &11 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &58 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &43
        - &49 [&59 {id: &16 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [&60 {id: &17 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [&61 {id: &30 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &85 [&52 {id: &31 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&53 {id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: &13 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &55 [{id: &14 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &56 [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &44 [&32 {slot: A, request: 'GET /advisory_no_txn?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &64 {slot: B, request: 'GET /advisory_no_txn?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &45 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583725.6109707, length: 0.20641279220581055}
          changes:
          - table: &21
              name: orders
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &7 {name: created_at, is_key: false, data_type: "", is_generated: false}, &8 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:35:25.667367", null]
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
          ports: &24 [13040, 13892, 14687, 15250, 33809, 34495, 34653, 34795, 34925, 36257, 36541, 37349, 38227, 39063, 39281, 40597, 40975, 41017, 41151, 42107, 44167, 45517]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &33 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &65 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &91 [&66 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &92 [&67 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &96 [&68 {id: &38 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &97 [&69 {id: &39 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&70 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&71 {id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &72 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &73 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [&40 {slot: B, request: 'GET /advisory_no_txn?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &74 {slot: A, request: 'GET /advisory_no_txn?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &75 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798583725.8375971, length: 0.19054484367370605}
          changes:
          - table: *21
            row: ["3", "1", "2", "2026-12-29 22:35:25.884961", null]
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
          clock: {start: 1798583726.046595, length: 0.15038251876831055}
          changes:
          - table: *21
            row: ["4", "1", "1", "2026-12-29 22:35:26.127303", null]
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
          clock: {start: 1798583726.2154412, length: 0.09576845169067383}
          changes:
          - table: *21
            row: ["5", "1", "2", "2026-12-29 22:35:26.274685", null]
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
          clock: {start: 1798583726.3252296, length: 0.2064831256866455}
          changes:
          - table: *21
            row: ["6", "1", "1", "2026-12-29 22:35:26.397438", null]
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
            clock: {start: 1798583726.789051, length: 0.2458641529083252}
            changes:
            - table: *21
              row: ["9", "1", "1", "2026-12-29 22:35:26.839889", null]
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
          - &62 [*52, 4]
          - &63 [*53, 5]
          - [*54, 3]
          - *55
          - *56
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583727.0876088, length: 0.1756758689880371}
            changes:
            - table: *21
              row: ["10", "1", "1", "2026-12-29 22:35:27.15096", null]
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
            clock: {start: 1798583727.304546, length: 1.3350837230682373}
            changes:
            - table: *21
              row: ["11", "1", "1", "2026-12-29 22:35:27.362689", null]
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
          - {slot: A, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - [*59, 1]
          - [*60, 2]
          - [*61, 3]
          - *62
          - *63
          - [*54, 0]
          - *55
          - *56
          reached: 0
          exchanges: [*64, *32]
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583728.6634924, length: 0.08716917037963867}
            changes:
            - table: *21
              row: ["12", "1", "1", "2026-12-29 22:35:28.726094", null]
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
          - *25
          - *46
          - {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*66, 1]
          - [*67, 2]
          - [*68, 3]
          - [*69, 4]
          - [*70, 5]
          - [*71, 0]
          - *72
          - *73
          reached: 0
          exchanges: [*74, *40]
          endings: *75
          logs: {}
          state:
            clock: {start: 1798583728.771437, length: 0.1837635040283203}
            changes:
            - table: *21
              row: ["13", "1", "2", "2026-12-29 22:35:28.865897", null]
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
            plan: &76 {order: [A, B], pauses: [*30]}
            fault: null
            steps: &77
            - *25
            - *26
            - *27
            - *46
            - &82 {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *28
            - *29
            events: &78 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &79
            - *49
            - *50
            - [&86 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&87 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&88 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&89 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &80 [*32, *40]
            endings: &81 {A: *20, B: *20}
            logs: {}
            state:
              clock: {start: 1798583726.5665858, length: 0.20122933387756348}
              changes:
              - table: *21
                row: ["7", "1", "2", "2026-12-29 22:35:26.694363", null]
                count: 1
              - table: *21
                row: ["8", "1", "1", "2026-12-29 22:35:26.617821", null]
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
          - plan: *76
            fault: null
            steps: *77
            events: *78
            trace: *79
            reached: 1
            exchanges: *80
            endings: *81
            logs: {}
            state:
              clock: {start: 1798583728.9707484, length: 0.12894201278686523}
              changes:
              - table: *21
                row: ["14", "1", "2", "2026-12-29 22:35:29.05747", null]
                count: 1
              - table: *21
                row: ["15", "1", "1", "2026-12-29 22:35:29.018572", null]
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
            - *46
            - *82
            - *83
            - *84
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *49
            - *50
            - *51
            - *85
            - [*86, 5]
            - [*87, 6]
            - [*88, 7]
            - [*89, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *80
            endings: *81
            logs: {}
            state:
              clock: {start: 1798583729.1225786, length: 0.20888686180114746}
              changes:
              - table: *21
                row: ["16", "1", "1", "2026-12-29 22:35:29.177082", null]
                count: 1
              - table: *21
                row: ["17", "1", "2", "2026-12-29 22:35:29.270108", null]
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
            - *57
            - &93 {slot: A, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: A, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            - *36
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *91
            - *92
            - [&98 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&99 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&100 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&101 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &102 [*40, *32]
            endings: *81
            logs: {}
            state:
              clock: {start: 1798583729.3836772, length: 0.3186683654785156}
              changes:
              - table: *21
                row: ["18", "1", "1", "2026-12-29 22:35:29.601038", null]
                count: 1
              - table: *21
                row: ["19", "1", "2", "2026-12-29 22:35:29.505446", null]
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
            - *57
            - *93
            - *94
            - *95
            - *90
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *91
            - *92
            - *96
            - *97
            - [*98, 5]
            - [*99, 6]
            - [*100, 7]
            - [*101, 4]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *102
            endings: *81
            logs: {}
            state:
              clock: {start: 1798583729.733606, length: 0.3366866111755371}
              changes:
              - table: *21
                row: ["20", "1", "2", "2026-12-29 22:35:29.831045", null]
                count: 1
              - table: *21
                row: ["21", "1", "1", "2026-12-29 22:35:29.967152", null]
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
