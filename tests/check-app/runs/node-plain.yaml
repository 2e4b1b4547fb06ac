Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &35
        - &21 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &65 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &37
        - &53 [{id: &13 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [{id: &25 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &61 [{id: &26 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &11 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &38 [&27 {slot: A, request: 'GET /plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &39 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583729.550759, length: 0.3031158447265625}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:35:29.657297", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13360, 18191, 21505, 22022, 32969, 33217, 33261, 35125, 35183, 35269, 38123, 38573, 38737, 39065, 39131, 41657, 44649, 44697, 44989, 45593, 46557, 46779]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &87
        - &28 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &40 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &88 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &89
        - &67 [&42 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &71 [&43 {id: &32 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &72 [&44 {id: &33 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &47 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &90 [&34 {slot: B, request: 'GET /plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &48 {slot: A, request: 'GET /plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &49 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798583729.8839285, length: 0.2509493827819824}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-29 22:35:29.960693", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &77
        - *21
        - *22
        - *23
        - *24
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &79 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &80 [*27]
        endings: &81 {A: *16}
        logs: {}
        state:
          clock: {start: 1798583730.1637383, length: 0.1254899501800537}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-29 22:35:30.227235", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &82
        - *28
        - *29
        - *30
        - *31
        events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &84 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &85 [*34]
        endings: &86 {B: *16}
        logs: {}
        state:
          clock: {start: 1798583730.317722, length: 0.1113729476928711}
          changes:
          - table: *17
            row: ["5", "1", "2", "2026-12-29 22:35:30.376226", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *35
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *39
        logs: {}
        state:
          clock: {start: 1798583730.4776404, length: 0.17705845832824707}
          changes:
          - table: *17
            row: ["6", "1", "1", "2026-12-29 22:35:30.54504", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583730.8530874, length: 0.19933247566223145}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-29 22:35:30.90005", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583731.0839715, length: 0.10301566123962402}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-29 22:35:31.124302", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583731.2028701, length: 1.2409660816192627}
            changes:
            - table: *17
              row: ["11", "1", "1", "2026-12-29 22:35:31.233611", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583732.4676628, length: 0.0768275260925293}
            changes:
            - table: *17
              row: ["12", "1", "1", "2026-12-29 22:35:32.498636", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &50 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &51 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &52 {slot: B, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*42, 1]
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 0]
          - *47
          reached: 0
          exchanges: [*48, *34]
          endings: *49
          logs: {}
          state:
            clock: {start: 1798583732.5648737, length: 0.12204170227050781}
            changes:
            - table: *17
              row: ["13", "1", "2", "2026-12-29 22:35:32.627999", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &54 {order: [A, B], pauses: [*25]}
            fault: null
            steps: &55
            - *21
            - *22
            - *50
            - *51
            - *52
            - *41
            - *23
            - *24
            events: &56 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &57
            - *53
            - [&62 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&63 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&64 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &58 [*27, *34]
            endings: &59 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798583730.6794848, length: 0.15352702140808105}
              changes:
              - table: *17
                row: ["7", "1", "2", "2026-12-29 22:35:30.783819", null]
                count: 1
              - table: *17
                row: ["8", "1", "1", "2026-12-29 22:35:30.710537", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *54
            fault: null
            steps: *55
            events: *56
            trace: *57
            reached: 1
            exchanges: *58
            endings: *59
            logs: {}
            state:
              clock: {start: 1798583732.7042816, length: 0.10009050369262695}
              changes:
              - table: *17
                row: ["14", "1", "2", "2026-12-29 22:35:32.771008", null]
                count: 1
              - table: *17
                row: ["15", "1", "1", "2026-12-29 22:35:32.736047", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *21
            - *22
            - *23
            - *24
            - *50
            - *51
            - *52
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *53
            - *60
            - *61
            - [*62, 4]
            - [*63, 5]
            - [*64, 3]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *58
            endings: *59
            logs: {}
            state:
              clock: {start: 1798583732.82376, length: 0.15909028053283691}
              changes:
              - table: *17
                row: ["16", "1", "1", "2026-12-29 22:35:32.870044", null]
                count: 1
              - table: *17
                row: ["17", "1", "2", "2026-12-29 22:35:32.92314", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*32]}
            fault: null
            steps:
            - *28
            - *29
            - &68 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &70 {slot: A, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - *30
            - *31
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *67
            - [&73 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&74 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&75 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &76 [*34, *27]
            endings: *59
            logs: {}
            state:
              clock: {start: 1798583733.0134933, length: 0.21715998649597168}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-29 22:35:33.10562", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-29 22:35:33.059034", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12]}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *31
            - *68
            - *69
            - *70
            - *66
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *67
            - *71
            - *72
            - [*73, 4]
            - [*74, 5]
            - [*75, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *76
            endings: *59
            logs: {}
            state:
              clock: {start: 1798583733.2484012, length: 0.2032308578491211}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-29 22:35:33.295082", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-29 22:35:33.39021", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *77
          events: *78
          trace: *79
          reached: 0
          exchanges: *80
          endings: *81
          logs: {}
          state:
            clock: {start: 1798583734.8536692, length: 0.0615847110748291}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-29 22:35:34.877734", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798583734.9332967, length: 0.11020708084106445}
            changes:
            - table: *17
              row: ["33", "1", "1", "2026-12-29 22:35:34.94788", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *82
          events: *83
          trace: *84
          reached: 0
          exchanges: *85
          endings: *86
          logs: {}
          state:
            clock: {start: 1798583735.0569804, length: 0.026935815811157227}
            changes:
            - table: *17
              row: ["34", "1", "2", "2026-12-29 22:35:35.074099", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *87
          events: *88
          trace: *89
          reached: 0
          exchanges: *90
          endings: *49
          logs: {}
          state:
            clock: {start: 1798583735.093759, length: 0.06510019302368164}
            changes:
            - table: *17
              row: ["35", "1", "2", "2026-12-29 22:35:35.120312", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  aborted: null
