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
        - &31 {slot: A, statement: &2 {Sql: [[SELECT pg_advisory_xact_lock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &5 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &11 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &88 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &28
        - &39 [{id: &16 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [&40 {id: &17 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &75 [&41 {id: &60 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &76 [&42 {id: &64 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&44 {id: &13 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &45 [{id: &14 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &46 [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &29 [&65 {slot: A, request: 'GET /advisory_no_txn?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &106 {slot: B, request: 'GET /advisory_no_txn?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &30 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744018.1481307, length: 0.2503054141998291}
          changes:
          - table: &21
              name: orders
              columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &7 {name: created_at, is_key: false, data_type: "", is_generated: false}, &8 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:06:58.249931", null]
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
          ports: &24 [17215, 23308, 25720, 27806, 33345, 33757, 34087, 35899, 36145, 37447, 37593, 37711, 38603, 38733, 40275, 41015, 41443, 42893, 43313, 44487, 44537, 46199]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &84 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: &48 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &92 [&49 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &93 [&50 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &97 [&51 {id: &62 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &98 [&52 {id: &63 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&53 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&54 {id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &55 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &56 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [&58 {slot: B, request: 'GET /advisory_no_txn?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &57 {slot: A, request: 'GET /advisory_no_txn?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &59 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798744018.4205492, length: 0.2839643955230713}
          changes:
          - table: *21
            row: ["3", "1", "2", "2026-12-31 19:06:58.544004", null]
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
          clock: {start: 1798744018.7438605, length: 0.2640552520751953}
          changes:
          - table: *21
            row: ["4", "1", "1", "2026-12-31 19:06:58.835869", null]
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
            clock: {start: 1798744019.7622476, length: 0.12583470344543457}
            changes:
            - table: *21
              row: ["7", "1", "1", "2026-12-31 19:06:59.811382", null]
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
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *39
          - [*40, 2]
          - [*41, 3]
          - [*42, 4]
          - [*43, 5]
          - [*44, 1]
          - *45
          - *46
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798744019.9135766, length: 0.16503643989562988}
            changes:
            - table: *21
              row: ["8", "1", "1", "2026-12-31 19:06:59.996433", null]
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
            clock: {start: 1798744020.093663, length: 1.3009576797485352}
            changes:
            - table: *21
              row: ["9", "1", "1", "2026-12-31 19:07:00.127619", null]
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
            clock: {start: 1798744021.4570928, length: 0.37316226959228516}
            changes:
            - table: *21
              row: ["10", "1", "1", "2026-12-31 19:07:01.56912", null]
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
          plan: *47
          fault: null
          steps:
          - *31
          - *32
          - {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*49, 1]
          - [*50, 2]
          - [*51, 3]
          - [*52, 4]
          - [*53, 5]
          - [*54, 0]
          - *55
          - *56
          reached: 0
          exchanges: &83 [*57, *58]
          endings: *59
          logs: {}
          state:
            clock: {start: 1798744021.9027545, length: 0.41791200637817383}
            changes:
            - table: *21
              row: ["11", "1", "2", "2026-12-31 19:07:02.05864", null]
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
            plan: &66 {order: [A, B], pauses: [*60], swaps_workers: false}
            fault: null
            steps: &67
            - *31
            - *33
            - *34
            - *32
            - &72 {slot: B, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: B, statement: *48, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *35
            - *36
            events: &68 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &69
            - *39
            - *61
            - [&77 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&78 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&79 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&81 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&82 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&80 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &70 [*65, *58]
            endings: &71 {A: *20, B: *20}
            logs: {}
            state:
              clock: {start: 1798744019.0637345, length: 0.1730806827545166}
              changes:
              - table: *21
                row: ["5", "1", "2", "2026-12-31 19:06:59.196303", null]
                count: 1
              - table: *21
                row: ["6", "1", "1", "2026-12-31 19:06:59.1206", null]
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
          - plan: *66
            fault: null
            steps: *67
            events: *68
            trace: *69
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798744022.370438, length: 0.38024330139160156}
              changes:
              - table: *21
                row: ["12", "1", "2", "2026-12-31 19:07:02.646541", null]
                count: 1
              - table: *21
                row: ["13", "1", "1", "2026-12-31 19:07:02.510048", null]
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
            - *33
            - *34
            - *35
            - *36
            - *32
            - *72
            - *73
            - *74
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *39
            - *61
            - *75
            - *76
            - [*77, 5]
            - [*78, 6]
            - [*79, 7]
            - [*80, 4]
            - [{id: *63, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *70
            endings: *71
            logs: {}
            state:
              clock: {start: 1798744023.3715985, length: 0.32268691062927246}
              changes:
              - table: *21
                row: ["15", "1", "1", "2026-12-31 19:07:03.461834", null]
                count: 1
              - table: *21
                row: ["16", "1", "2", "2026-12-31 19:07:03.599916", null]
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
            - {slot: A, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *72
            - *73
            - *74
            - *38
            - *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *39
            - [*77, 2]
            - [*78, 3]
            - [*79, 4]
            - [*81, 5]
            - [*82, 6]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*80, 7]
            reached: 1
            exchanges: *83
            endings: *59
            logs: {}
            state:
              clock: {start: 1798744024.5577257, length: 0.19704747200012207}
              changes:
              - table: *21
                row: ["19", "1", "2", "2026-12-31 19:07:04.701595", null]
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
            plan: {order: [B, A], pauses: [*62], swaps_workers: false}
            fault: null
            steps:
            - *84
            - *85
            - *86
            - *87
            - &94 {slot: A, statement: *4, preamble: *5, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: A, statement: *88, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *89
            - *90
            - *91
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *92
            - *93
            - [&99 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&100 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&101 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&104 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&105 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&102 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &103 [*58, *65]
            endings: *71
            logs: {}
            state:
              clock: {start: 1798744024.7954855, length: 0.2940399646759033}
              changes:
              - table: *21
                row: ["20", "1", "1", "2026-12-31 19:07:04.978416", null]
                count: 1
              - table: *21
                row: ["21", "1", "2", "2026-12-31 19:07:04.857764", null]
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
            - *84
            - *85
            - *86
            - *90
            - *91
            - *87
            - *94
            - *95
            - *96
            - *89
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *92
            - *93
            - *97
            - *98
            - [*99, 5]
            - [*100, 6]
            - [*101, 7]
            - [*102, 4]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *103
            endings: *71
            logs: {}
            state:
              clock: {start: 1798744025.1699183, length: 0.44072461128234863}
              changes:
              - table: *21
                row: ["22", "1", "2", "2026-12-31 19:07:05.317824", null]
                count: 1
              - table: *21
                row: ["23", "1", "1", "2026-12-31 19:07:05.503957", null]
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
            - *84
            - {slot: B, statement: *4, preamble: *5, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *94
            - *95
            - *96
            - *89
            - *91
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Ended: B}]
            trace:
            - *92
            - [*99, 2]
            - [*100, 3]
            - [*101, 4]
            - [*104, 5]
            - [*105, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*102, 7]
            reached: 1
            exchanges: [*106, *65]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744026.2053692, length: 0.3596048355102539}
              changes:
              - table: *21
                row: ["26", "1", "1", "2026-12-31 19:07:06.492803", null]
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
