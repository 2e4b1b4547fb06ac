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
        steps: &34
        - &20 {slot: A, statement: &2 {Sql: [['SELECT stock FROM products WHERE id = $1 ', ["1"]]]}, preamble: [begin], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &72 {Sql: [[INSERT INTO orders (buyer) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &36
        - &41 [{id: &12 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [&42 {id: &24 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [&43 {id: &25 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: &10 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &37 [&26 {slot: A, request: 'GET /postgresjs_plain?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /postgresjs_plain?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &38 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583550.0839615, length: 0.17691755294799805}
          changes:
          - table: &16
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-29 22:32:30.10664", null]
            count: 1
          - &17
            table: &6
              name: products
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *4, *5]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &18
            table: *6
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [12309, 25696, 26814, 29731, 34219, 34669, 34695, 34987, 35179, 35325, 37523, 37947, 37999, 40869, 42335, 42855, 43323, 44619, 45539, 45727, 45865, 46767]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &94
        - &27 {slot: B, statement: *2, preamble: [begin], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &50 {Sql: [[INSERT INTO orders (buyer) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: A, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &95 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &96
        - &74 [&51 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [&52 {id: &31 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &79 [&53 {id: &32 {actor: B, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&54 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&55 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &56 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &57 [&33 {slot: B, request: 'GET /postgresjs_plain?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /postgresjs_plain?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &58 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798583550.2829533, length: 0.25182652473449707}
          changes:
          - table: *16
            row: ["3", null, "2", "2026-12-29 22:32:30.339372", null]
            count: 1
          - *17
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &84
        - *20
        - *21
        - *22
        - *23
        events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &86 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &87 [*26]
        endings: &88 {A: *15}
        logs: {}
        state:
          clock: {start: 1798583550.553739, length: 0.12096858024597168}
          changes:
          - table: *16
            row: ["4", null, "1", "2026-12-29 22:32:30.623323", null]
            count: 1
          - *17
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &89
        - *27
        - *28
        - *29
        - *30
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &91 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &92 [*33]
        endings: &93 {B: *15}
        logs: {}
        state:
          clock: {start: 1798583550.6930478, length: 0.13016438484191895}
          changes:
          - table: *16
            row: ["5", null, "2", "2026-12-29 22:32:30.767045", null]
            count: 1
          - *17
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *34
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *38
        logs: {}
        state:
          clock: {start: 1798583550.870524, length: 0.3300909996032715}
          changes:
          - table: *16
            row: ["6", null, "1", "2026-12-29 22:32:30.993259", null]
            count: 1
          - *17
          - *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583551.8031955, length: 0.27078866958618164}
            changes:
            - table: *16
              row: ["9", null, "1", "2026-12-29 22:32:31.880009", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *20
          - *39
          - *21
          - *22
          - *23
          - *40
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *41
          - [*42, 2]
          - &48 [*43, 3]
          - &49 [*44, 4]
          - [*45, 1]
          - *46
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583552.1310444, length: 0.3054473400115967}
            changes:
            - table: *16
              row: ["10", null, "1", "2026-12-29 22:32:32.23738", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583552.4944215, length: 1.4100401401519775}
            changes:
            - table: *16
              row: ["11", null, "1", "2026-12-29 22:32:32.575235", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *20
          - *21
          - *39
          - *22
          - *23
          - *40
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
          trace:
          - *41
          - *47
          - *48
          - *49
          - [*45, 2]
          - *46
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583553.9290657, length: 0.21034669876098633}
            changes:
            - table: *16
              row: ["12", null, "1", "2026-12-29 22:32:34.019885", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [begin], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*51, 1]
          - [*52, 2]
          - [*53, 3]
          - [*54, 4]
          - [*55, 0]
          - *56
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798583554.1868188, length: 0.19745254516601562}
            changes:
            - table: *16
              row: ["13", null, "2", "2026-12-29 22:32:34.260401", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &59 {order: [A, B], pauses: [*24]}
            fault: null
            steps: &60
            - *20
            - *21
            - &65 {slot: B, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *22
            - *23
            events: &61 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &62
            - *41
            - [&69 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&70 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&71 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &63 [*26, *33]
            endings: &64 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798583551.3942683, length: 0.3816087245941162}
              changes:
              - table: *16
                row: ["7", null, "2", "2026-12-29 22:32:31.659371", null]
                count: 1
              - table: *16
                row: ["8", null, "1", "2026-12-29 22:32:31.531107", null]
                count: 1
              - *17
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *59
            fault: null
            steps: *60
            events: *61
            trace: *62
            reached: 1
            exchanges: *63
            endings: *64
            logs: {}
            state:
              clock: {start: 1798583554.4363568, length: 0.22350740432739258}
              changes:
              - table: *16
                row: ["14", null, "2", "2026-12-29 22:32:34.58698", null]
                count: 1
              - table: *16
                row: ["15", null, "1", "2026-12-29 22:32:34.494399", null]
                count: 1
              - *17
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13]}
            fault: null
            steps:
            - *20
            - *21
            - *22
            - *23
            - *65
            - *66
            - *67
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *41
            - *47
            - *68
            - [*69, 4]
            - [*70, 5]
            - [*71, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *63
            endings: *64
            logs: {}
            state:
              clock: {start: 1798583554.6995432, length: 0.37909889221191406}
              changes:
              - table: *16
                row: ["16", null, "1", "2026-12-29 22:32:34.796353", null]
                count: 1
              - table: *16
                row: ["17", null, "2", "2026-12-29 22:32:34.991074", null]
                count: 1
              - *17
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31]}
            fault: null
            steps:
            - *27
            - *28
            - &75 {slot: A, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &76 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: A, statement: *72, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *29
            - *30
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *74
            - [&80 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&81 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&82 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &83 [*33, *26]
            endings: *64
            logs: {}
            state:
              clock: {start: 1798583555.110256, length: 0.24391841888427734}
              changes:
              - table: *16
                row: ["18", null, "1", "2026-12-29 22:32:35.288315", null]
                count: 1
              - table: *16
                row: ["19", null, "2", "2026-12-29 22:32:35.202978", null]
                count: 1
              - *17
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11]}
            fault: null
            steps:
            - *27
            - *28
            - *29
            - *30
            - *75
            - *76
            - *77
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *74
            - *78
            - *79
            - [*80, 4]
            - [*81, 5]
            - [*82, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *83
            endings: *64
            logs: {}
            state:
              clock: {start: 1798583555.3771193, length: 0.3958132266998291}
              changes:
              - table: *16
                row: ["20", null, "2", "2026-12-29 22:32:35.444689", null]
                count: 1
              - table: *16
                row: ["21", null, "1", "2026-12-29 22:32:35.631075", null]
                count: 1
              - *17
              - *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
          steps: *84
          events: *85
          trace: *86
          reached: 0
          exchanges: *87
          endings: *88
          logs: {}
          state:
            clock: {start: 1798583558.1032052, length: 0.13052654266357422}
            changes:
            - table: *16
              row: ["32", null, "1", "2026-12-29 22:32:38.17219", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798583558.2873125, length: 0.36808085441589355}
            changes:
            - table: *16
              row: ["33", null, "1", "2026-12-29 22:32:38.373009", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: *92
          endings: *93
          logs: {}
          state:
            clock: {start: 1798583558.6962328, length: 0.12975811958312988}
            changes:
            - table: *16
              row: ["34", null, "2", "2026-12-29 22:32:38.76813", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *94
          events: *95
          trace: *96
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798583558.8516552, length: 0.26834940910339355}
            changes:
            - table: *16
              row: ["35", null, "2", "2026-12-29 22:32:38.937084", null]
              count: 1
            - *17
            - *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: commit, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  aborted: null
