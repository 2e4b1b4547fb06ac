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
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [0, 24]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &31 {slot: A, statement: &2 {Sql: [[SELECT pg_try_advisory_xact_lock(1) AS ok, []]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [ok], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &11 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &94 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &28
        - &39 [{id: &16 {actor: A, label: 1367025067, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &17 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &47 [&41 {id: &69 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &48 [&42 {id: &73 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&44 {id: &13 {actor: B, label: 1367025067, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &45 [{id: &14 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &46 [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &29 [&74 {slot: A, request: 'GET /advisory_try_ignored?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &108 {slot: B, request: 'GET /advisory_try_ignored?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &30 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744018.0362186, length: 0.26032280921936035}
          changes:
          - table: &21
              name: orders
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &7 {name: created_at, is_key: false, data_type: "", is_generated: false}, &8 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:06:58.087153", null]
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
          ports: &24 [13299, 21634, 26046, 27391, 32955, 33301, 35747, 36273, 37219, 37439, 37567, 38333, 38551, 38915, 39835, 40151, 40787, 40847, 42541, 42595, 42647, 43875]
          delay_queues: []
          has_unread_keys: false
      - plan: &50 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &51 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: &70 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &59 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &99 [&61 {id: &71 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &100 [&62 {id: &72 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&63 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&64 {id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &65 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &66 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &67 [&75 {slot: B, request: 'GET /advisory_try_ignored?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &92 {slot: A, request: 'GET /advisory_try_ignored?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &68 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798744018.3296497, length: 0.2374095916748047}
          changes:
          - table: *21
            row: ["3", "1", "2", "2026-12-31 19:06:58.418062", null]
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
      - plan: *25
        fault: null
        steps: *26
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798744018.5899105, length: 0.26048707962036133}
          changes:
          - table: *21
            row: ["4", "1", "1", "2026-12-31 19:06:58.672667", null]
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
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744019.6616874, length: 0.06946229934692383}
            changes:
            - table: *21
              row: ["7", "1", "1", "2026-12-31 19:06:59.683917", null]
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
          plan: *25
          fault: null
          steps:
          - *31
          - *32
          - *33
          - *34
          - *35
          - *36
          - *37
          - *38
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *39
          - *40
          - [*41, 3]
          - [*42, 4]
          - &49 [*43, 5]
          - [*44, 2]
          - *45
          - *46
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744019.7438924, length: 0.09027385711669922}
            changes:
            - table: *21
              row: ["8", "1", "1", "2026-12-31 19:06:59.785614", null]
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
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744019.8610399, length: 1.3716185092926025}
            changes:
            - table: *21
              row: ["9", "1", "1", "2026-12-31 19:06:59.917159", null]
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
          plan: *25
          fault: null
          steps:
          - *31
          - *32
          - *34
          - *35
          - *33
          - *36
          - *37
          - *38
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *39
          - *40
          - *47
          - *48
          - *49
          - [*44, 4]
          - *45
          - *46
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744021.2804108, length: 0.3404877185821533}
            changes:
            - table: *21
              row: ["10", "1", "1", "2026-12-31 19:07:01.382356", null]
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
          plan: *50
          fault: null
          steps:
          - *51
          - *52
          - *53
          - *54
          - *55
          - *56
          - *57
          - *58
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *59
          - *60
          - [*61, 3]
          - [*62, 4]
          - [*63, 5]
          - [*64, 2]
          - *65
          - *66
          reached: 0
          exchanges: *67
          endings: *68
          logs: {}
          state:
            clock: {start: 1798744021.6998436, length: 0.28112220764160156}
            changes:
            - table: *21
              row: ["11", "1", "2", "2026-12-31 19:07:01.875575", null]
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
            plan: &76 {order: [A, B], pauses: [*69], swaps_workers: false}
            fault: null
            steps: &77
            - *31
            - *32
            - *34
            - &82 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &93 {Rows: {columns: [ok], first: ["'f'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *35
            - *36
            events: &78 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &79
            - *39
            - *40
            - [&86 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&87 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&88 {id: *71, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&90 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&91 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *69, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&89 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &80 [*74, *75]
            endings: &81 {A: *20, B: *20}
            logs: {}
            state:
              clock: {start: 1798744018.9365723, length: 0.18467044830322266}
              changes:
              - table: *21
                row: ["5", "1", "2", "2026-12-31 19:06:59.052317", null]
                count: 1
              - table: *21
                row: ["6", "1", "1", "2026-12-31 19:06:58.980902", null]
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
              clock: {start: 1798744022.059716, length: 0.40148091316223145}
              changes:
              - table: *21
                row: ["12", "1", "2", "2026-12-31 19:07:02.32392", null]
                count: 1
              - table: *21
                row: ["13", "1", "1", "2026-12-31 19:07:02.127438", null]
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
      - {Window: [[race, 1], {opener: *17, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - *34
            - *35
            - *36
            - *82
            - *83
            - *84
            - *85
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *39
            - *40
            - *47
            - *48
            - [*86, 5]
            - [*87, 6]
            - [*88, 7]
            - [*89, 4]
            - [{id: *72, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *80
            endings: *81
            logs: {}
            state:
              clock: {start: 1798744023.0060008, length: 0.4404752254486084}
              changes:
              - table: *21
                row: ["15", "1", "1", "2026-12-31 19:07:03.189335", null]
                count: 1
              - table: *21
                row: ["16", "1", "2", "2026-12-31 19:07:03.343014", null]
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
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *82
            - *83
            - *84
            - *85
            - *38
            - *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *39
            - [*86, 2]
            - [*87, 3]
            - [*88, 4]
            - [*90, 5]
            - [*91, 6]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*89, 7]
            reached: 1
            exchanges: [*92, *75]
            endings: *68
            logs: {}
            state:
              clock: {start: 1798744024.0671415, length: 0.4918680191040039}
              changes:
              - table: *21
                row: ["19", "1", "2", "2026-12-31 19:07:04.414503", null]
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*71], swaps_workers: false}
            fault: null
            steps:
            - *51
            - *52
            - *54
            - &95 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *93, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &97 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &98 {slot: A, statement: *94, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            - *55
            - *56
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *59
            - *60
            - [&101 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&102 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&103 {id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&106 {id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&107 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *71, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *72, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&104 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &105 [*75, *74]
            endings: *81
            logs: {}
            state:
              clock: {start: 1798744024.6476521, length: 0.4777352809906006}
              changes:
              - table: *21
                row: ["20", "1", "1", "2026-12-31 19:07:05.017112", null]
                count: 1
              - table: *21
                row: ["21", "1", "2", "2026-12-31 19:07:04.831121", null]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *51
            - *52
            - *54
            - *55
            - *56
            - *95
            - *96
            - *97
            - *98
            - *58
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *59
            - *60
            - *99
            - *100
            - [*101, 5]
            - [*102, 6]
            - [*103, 7]
            - [*104, 4]
            - [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *105
            endings: *81
            logs: {}
            state:
              clock: {start: 1798744025.2197835, length: 0.33275365829467773}
              changes:
              - table: *21
                row: ["22", "1", "2", "2026-12-31 19:07:05.322165", null]
                count: 1
              - table: *21
                row: ["23", "1", "1", "2026-12-31 19:07:05.454967", null]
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
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *51
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *95
            - *96
            - *97
            - *98
            - *58
            - *56
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Ended: B}]
            trace:
            - *59
            - [*101, 2]
            - [*102, 3]
            - [*103, 4]
            - [*106, 5]
            - [*107, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*104, 7]
            reached: 1
            exchanges: [*108, *74]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744026.1027737, length: 0.341052770614624}
              changes:
              - table: *21
                row: ["26", "1", "1", "2026-12-31 19:07:06.33713", null]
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
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
