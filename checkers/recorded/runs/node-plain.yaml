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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &27 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &9 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &71 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &33 [{id: &13 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [&34 {id: &49 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [&35 {id: &52 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: &11 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [&53 {slot: A, request: 'GET /plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744018.1285765, length: 0.30729198455810547}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:06:58.2256", null]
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
          ports: &20 [14493, 20220, 21725, 21844, 32803, 32885, 33313, 33897, 36509, 36991, 37807, 38025, 38185, 38271, 38377, 39429, 39713, 40551, 44441, 44623, 46231, 46483]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &85
        - &69 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: &40 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &87
        - &75 [&41 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [&42 {id: &50 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &80 [&43 {id: &51 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &47 [&54 {slot: B, request: 'GET /plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &48 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744018.4911852, length: 0.2547948360443115}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-31 19:06:58.596582", null]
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
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *26
        logs: {}
        state:
          clock: {start: 1798744018.7769208, length: 0.2650327682495117}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-31 19:06:58.842376", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744019.853211, length: 0.12827348709106445}
            changes:
            - table: *17
              row: ["7", "1", "1", "2026-12-31 19:06:59.910498", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744020.001789, length: 0.08373761177062988}
            changes:
            - table: *17
              row: ["8", "1", "1", "2026-12-31 19:07:00.040428", null]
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
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744020.1047585, length: 1.2699816226959229}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-31 19:07:00.143111", null]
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
          plan: *21
          fault: null
          steps:
          - *27
          - *28
          - *29
          - *30
          - *31
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *33
          - [*34, 2]
          - [*35, 3]
          - [*36, 4]
          - [*37, 1]
          - *38
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744021.3997343, length: 0.4886813163757324}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-31 19:07:01.575528", null]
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
          plan: *39
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*41, 1]
          - [*42, 2]
          - [*43, 3]
          - [*44, 4]
          - [*45, 0]
          - *46
          reached: 0
          exchanges: *47
          endings: *48
          logs: {}
          state:
            clock: {start: 1798744021.9513538, length: 0.3719303607940674}
            changes:
            - table: *17
              row: ["11", "1", "2", "2026-12-31 19:07:02.154362", null]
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
            plan: &55 {order: [A, B], pauses: [*49], swaps_workers: false}
            fault: null
            steps: &56
            - *27
            - *29
            - &61 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *30
            - *31
            events: &57 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &58
            - *33
            - [&66 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&67 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&68 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &59 [*53, *54]
            endings: &60 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744019.095774, length: 0.1958925724029541}
              changes:
              - table: *17
                row: ["5", "1", "2", "2026-12-31 19:06:59.248758", null]
                count: 1
              - table: *17
                row: ["6", "1", "1", "2026-12-31 19:06:59.164783", null]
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
          - plan: *55
            fault: null
            steps: *56
            events: *57
            trace: *58
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744022.3752773, length: 0.3410201072692871}
              changes:
              - table: *17
                row: ["12", "1", "2", "2026-12-31 19:07:02.623719", null]
                count: 1
              - table: *17
                row: ["13", "1", "1", "2026-12-31 19:07:02.49684", null]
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
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *29
            - *30
            - *31
            - *61
            - *62
            - *63
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *33
            - *64
            - *65
            - [*66, 4]
            - [*67, 5]
            - [*68, 3]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744022.7722647, length: 0.26773571968078613}
              changes:
              - table: *17
                row: ["14", "1", "1", "2026-12-31 19:07:02.847411", null]
                count: 1
              - table: *17
                row: ["15", "1", "2", "2026-12-31 19:07:02.993813", null]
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
            plan: {order: [B, A], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *69
            - *70
            - &76 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: A, statement: *71, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            - *73
            - *74
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *75
            - [&81 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&82 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&83 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &84 [*54, *53]
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744023.5769794, length: 0.35575437545776367}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-31 19:07:03.811616", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-31 19:07:03.697178", null]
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *69
            - *70
            - *73
            - *74
            - *76
            - *77
            - *78
            - *72
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *75
            - *79
            - *80
            - [*81, 4]
            - [*82, 5]
            - [*83, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *84
            endings: *60
            logs: {}
            state:
              clock: {start: 1798744024.2064934, length: 0.45197057723999023}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-31 19:07:04.363784", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-31 19:07:04.572877", null]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744031.0246649, length: 0.31908106803894043}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-31 19:07:11.123977", null]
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
          plan: *39
          fault: null
          steps: *85
          events: *86
          trace: *87
          reached: 0
          exchanges: *47
          endings: *48
          logs: {}
          state:
            clock: {start: 1798744031.4077709, length: 0.31246423721313477}
            changes:
            - table: *17
              row: ["33", "1", "2", "2026-12-31 19:07:11.525139", null]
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
  independent: []
  aborted: null
