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
        - &47 {slot: A, statement: &120 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &15 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: &16 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &36
        - &51 [{id: &22 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: &23 {actor: A, label: 455534323, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: &24 {actor: A, label: 1599314987, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &92 [&54 {id: &25 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &108 [&55 {id: &90 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&56 {id: &95 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&57 {id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&58 {id: &17 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&59 {id: &18 {actor: B, label: 455534323, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&60 {id: &19 {actor: B, label: 1599314987, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &61 [{id: &20 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &62 [{id: &21 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &37 [&96 {slot: A, request: 'GET /parallel_reads?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &136 {slot: B, request: 'GET /parallel_reads?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &38 {A: &28 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &27 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744045.9329193, length: 0.3121473789215088}
          changes:
          - table: &29
              name: orders
              columns: [&9 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &10 {name: created_at, is_key: false, data_type: "", is_generated: false}, &11 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:07:26.049703", null]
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
          ports: &32 [15160, 21813, 23188, 23575, 32783, 33291, 33883, 35007, 36663, 37959, 38269, 38577, 38637, 39473, 39723, 42755, 44153, 44189, 45001, 45409, 46003, 46353]
          delay_queues: []
          has_unread_keys: false
      - plan: &63 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &137
        - &64 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: &91 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: A, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &138 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &139
        - &76 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &78 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &79 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &80 [{id: &93 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&81 {id: &94 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&82 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&83 {id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&84 {id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [&85 {id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &86 [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &87 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &88 [&97 {slot: B, request: 'GET /parallel_reads?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &119 {slot: A, request: 'GET /parallel_reads?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &89 {A: *27, B: *28}
        logs: {}
        state:
          clock: {start: 1798744046.2760954, length: 0.41539669036865234}
          changes:
          - table: *29
            row: ["3", "1", "2", "2026-12-31 19:07:26.416131", null]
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
          clock: {start: 1798744046.73783, length: 0.40407347679138184}
          changes:
          - table: *29
            row: ["4", "1", "1", "2026-12-31 19:07:26.943838", null]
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
            clock: {start: 1798744047.6717932, length: 0.28709983825683594}
            changes:
            - table: *29
              row: ["7", "1", "1", "2026-12-31 19:07:27.762589", null]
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
          - [*54, 6]
          - [*55, 7]
          - [*56, 8]
          - [*57, 9]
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
            clock: {start: 1798744047.9902024, length: 0.21896648406982422}
            changes:
            - table: *29
              row: ["8", "1", "1", "2026-12-31 19:07:28.110886", null]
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
            clock: {start: 1798744048.237486, length: 1.2467560768127441}
            changes:
            - table: *29
              row: ["9", "1", "1", "2026-12-31 19:07:28.296237", null]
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
            clock: {start: 1798744049.4979024, length: 0.07733678817749023}
            changes:
            - table: *29
              row: ["10", "1", "1", "2026-12-31 19:07:29.542742", null]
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
          plan: *63
          fault: null
          steps:
          - *64
          - *65
          - *66
          - *67
          - *68
          - *69
          - *70
          - *71
          - *72
          - *73
          - *74
          - *75
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - *76
          - *77
          - *78
          - *79
          - *80
          - [*81, 8]
          - [*82, 9]
          - [*83, 5]
          - [*84, 6]
          - [*85, 7]
          - *86
          - *87
          reached: 0
          exchanges: *88
          endings: *89
          logs: {}
          state:
            clock: {start: 1798744049.5897932, length: 0.11820721626281738}
            changes:
            - table: *29
              row: ["11", "1", "2", "2026-12-31 19:07:29.628337", null]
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
            plan: &98 {order: [A, B], pauses: [*90], swaps_workers: false}
            fault: null
            steps: &99
            - *39
            - *40
            - *41
            - *45
            - *46
            - &104 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - &105 {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &106 {slot: B, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &107 {slot: B, statement: *91, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *47
            - *48
            events: &100 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace: &101
            - *51
            - *52
            - *53
            - *92
            - [&109 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&110 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&111 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&112 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&113 {id: *93, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&116 {id: *94, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&117 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *90, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&114 {id: *95, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&115 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &102 [*96, *97]
            endings: &103 {A: *28, B: *28}
            logs: {}
            state:
              clock: {start: 1798744047.2251463, length: 0.3095850944519043}
              changes:
              - table: *29
                row: ["5", "1", "2", "2026-12-31 19:07:27.459794", null]
                count: 1
              - table: *29
                row: ["6", "1", "1", "2026-12-31 19:07:27.342105", null]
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
          - plan: *98
            fault: null
            steps: *99
            events: *100
            trace: *101
            reached: 1
            exchanges: *102
            endings: *103
            logs: {}
            state:
              clock: {start: 1798744049.741481, length: 0.13582134246826172}
              changes:
              - table: *29
                row: ["12", "1", "2", "2026-12-31 19:07:29.84676", null]
                count: 1
              - table: *29
                row: ["13", "1", "1", "2026-12-31 19:07:29.786423", null]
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
      - {Window: [[race, 1], {opener: *25, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*95], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *41
            - *45
            - *46
            - *47
            - *104
            - *43
            - *44
            - *105
            - *106
            - *48
            - *107
            - *50
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *51
            - *52
            - *53
            - *92
            - *108
            - [*109, 6]
            - [*110, 7]
            - [*111, 8]
            - [*112, 9]
            - [*113, 10]
            - [*114, 5]
            - &118 [*115, 11]
            - [{id: *94, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *102
            endings: *103
            logs: {}
            state:
              clock: {start: 1798744050.0575845, length: 0.173600435256958}
              changes:
              - table: *29
                row: ["15", "1", "1", "2026-12-31 19:07:30.115443", null]
                count: 1
              - table: *29
                row: ["16", "1", "2", "2026-12-31 19:07:30.15773", null]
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
            - *104
            - *43
            - *44
            - {slot: B, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *91, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *16, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *51
            - *52
            - [*109, 3]
            - [*110, 4]
            - [*111, 5]
            - [*112, 6]
            - [*113, 7]
            - [*116, 8]
            - [*117, 9]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - *118
            reached: 1
            exchanges: [*119, *97]
            endings: *89
            logs: {}
            state:
              clock: {start: 1798744050.4136508, length: 0.08374643325805664}
              changes:
              - table: *29
                row: ["19", "1", "2", "2026-12-31 19:07:30.474812", null]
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
            plan: {order: [B, A], pauses: [*93], swaps_workers: false}
            fault: null
            steps:
            - *64
            - *65
            - *66
            - *67
            - *68
            - &121 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - *71
            - &122 {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &123 {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &124 {slot: A, statement: *120, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - *72
            - *73
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *76
            - *77
            - *78
            - *79
            - [&125 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&126 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&127 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&128 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&129 {id: *90, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&133 {id: *95, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&134 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *93, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&130 {id: *94, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&131 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: &132 [*97, *96]
            endings: *103
            logs: {}
            state:
              clock: {start: 1798744050.6167915, length: 0.09042906761169434}
              changes:
              - table: *29
                row: ["21", "1", "1", "2026-12-31 19:07:30.679637", null]
                count: 1
              - table: *29
                row: ["22", "1", "2", "2026-12-31 19:07:30.644987", null]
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
            plan: {order: [B, A], pauses: [*94], swaps_workers: false}
            fault: null
            steps:
            - *64
            - *65
            - *66
            - *67
            - *68
            - *72
            - *121
            - *70
            - *71
            - *122
            - *123
            - *73
            - *124
            - *75
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *76
            - *77
            - *78
            - *79
            - *80
            - [*125, 6]
            - [*126, 7]
            - [*127, 8]
            - [*128, 9]
            - [*129, 10]
            - [*130, 5]
            - &135 [*131, 11]
            - [{id: *95, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *132
            endings: *103
            logs: {}
            state:
              clock: {start: 1798744050.7239556, length: 0.11973381042480469}
              changes:
              - table: *29
                row: ["23", "1", "2", "2026-12-31 19:07:30.760186", null]
                count: 1
              - table: *29
                row: ["24", "1", "1", "2026-12-31 19:07:30.792133", null]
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
            - *64
            - *65
            - *66
            - *121
            - *70
            - *71
            - {slot: A, statement: *7, preamble: *8, session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *120, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: *8, session: {Sql: 3}, stage: Delivered, reply: *16, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *76
            - *77
            - [*125, 3]
            - [*126, 4]
            - [*127, 5]
            - [*128, 6]
            - [*129, 7]
            - [*133, 8]
            - [*134, 9]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - *135
            reached: 1
            exchanges: [*136, *96]
            endings: *38
            logs: {}
            state:
              clock: {start: 1798744050.9671254, length: 0.0643775463104248}
              changes:
              - table: *29
                row: ["27", "1", "1", "2026-12-31 19:07:31.010259", null]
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
            clock: {start: 1798744056.959512, length: 0.3466911315917969}
            changes:
            - table: *29
              row: ["38", "1", "1", "2026-12-31 19:07:37.063558", null]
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
          plan: *63
          fault: null
          steps: *137
          events: *138
          trace: *139
          reached: 0
          exchanges: *88
          endings: *89
          logs: {}
          state:
            clock: {start: 1798744057.4087985, length: 0.18972992897033691}
            changes:
            - table: *29
              row: ["39", "1", "2", "2026-12-31 19:07:37.464561", null]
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
