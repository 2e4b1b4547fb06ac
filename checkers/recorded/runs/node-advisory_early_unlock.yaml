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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &29 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &36 {slot: A, statement: &2 {Sql: [[SELECT pg_advisory_lock(1), []]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [pg_advisory_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &13 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &96 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &6 {Sql: [[SELECT pg_advisory_unlock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [pg_advisory_unlock], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &14 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &32
        - &46 [{id: &19 {actor: A, label: 1289266604, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [&49 {id: &20 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [&50 {id: &35 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [&51 {id: &48 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &70 [&52 {id: &21 {actor: A, label: 2749590791, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&53 {id: &22 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&54 {id: &15 {actor: B, label: 1289266604, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &55 [{id: &16 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &56 [{id: &17 {actor: B, label: 2749590791, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &57 [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &33 [&76 {slot: A, request: 'GET /advisory_early_unlock?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /advisory_early_unlock?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &34 {A: &24 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &23 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744017.8358862, length: 0.13513898849487305}
          changes:
          - table: &25
              name: orders
              columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &9 {name: created_at, is_key: false, data_type: "", is_generated: false}, &10 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:06:57.87142", null]
            count: 1
          - &26
            table: &11
              name: products
              columns: [*8, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *9, *10]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &27
            table: *11
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [12910, 14404, 18843, 24144, 33281, 34143, 34199, 34467, 34827, 35109, 35381, 36461, 36565, 37627, 39531, 39953, 40967, 41063, 41299, 41775, 44087, 46833]
          delay_queues: []
          has_unread_keys: false
      - plan: &61 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &62
        - &84 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: B, statement: &67 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &92 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &63 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &64
        - &94 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &95 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &97 [{id: &72 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &98 [{id: &73 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &99 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &65 [&77 {slot: B, request: 'GET /advisory_early_unlock?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /advisory_early_unlock?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &66 {A: *23, B: *24}
        logs: {}
        state:
          clock: {start: 1798744018.006546, length: 0.35208916664123535}
          changes:
          - table: *25
            row: ["3", "1", "2", "2026-12-31 19:06:58.089512", null]
            count: 1
          - *26
          - *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps: *30
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *34
        logs: {}
        state:
          clock: {start: 1798744018.4061763, length: 0.322345495223999}
          changes:
          - table: *25
            row: ["4", "1", "1", "2026-12-31 19:06:58.520915", null]
            count: 1
          - *26
          - *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *36
            - *37
            - *38
            - *39
            - *40
            - *41
            - *42
            - *43
            - *44
            - *45
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *46
            - *47
            - [&71 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *48, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [&74 {id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [&75 {id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744018.7944648, length: 0.3258805274963379}
              changes:
              - table: *25
                row: ["5", "1", "1", "2026-12-31 19:06:58.888198", null]
                count: 1
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744019.3242364, length: 0.0931856632232666}
            changes:
            - table: *25
              row: ["8", "1", "1", "2026-12-31 19:06:59.358975", null]
              count: 1
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: &58
          - *36
          - *39
          - *37
          - *38
          - *40
          - *41
          - *42
          - *43
          - *44
          - *45
          events: &59 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace: &60
          - *46
          - [*49, 2]
          - [*50, 3]
          - [*51, 4]
          - [*52, 5]
          - [*53, 6]
          - [*54, 1]
          - *55
          - *56
          - *57
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744019.4303772, length: 0.10854005813598633}
            changes:
            - table: *25
              row: ["9", "1", "1", "2026-12-31 19:06:59.476627", null]
              count: 1
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744019.5699728, length: 1.3103046417236328}
            changes:
            - table: *25
              row: ["10", "1", "1", "2026-12-31 19:06:59.612698", null]
              count: 1
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *58
          events: *59
          trace: *60
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744020.9333427, length: 0.18522906303405762}
            changes:
            - table: *25
              row: ["11", "1", "1", "2026-12-31 19:07:01.01388", null]
              count: 1
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *61
          fault: null
          steps: *62
          events: *63
          trace: *64
          reached: 0
          exchanges: *65
          endings: *66
          logs: {}
          state:
            clock: {start: 1798744021.1430774, length: 0.19682931900024414}
            changes:
            - table: *25
              row: ["12", "1", "2", "2026-12-31 19:07:01.221579", null]
              count: 1
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &78 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps: &79
            - *36
            - *37
            - *38
            - *40
            - *41
            - *42
            - *39
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            events: &80 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &81
            - *46
            - *47
            - *68
            - *69
            - *70
            - [*71, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [*74, 10]
            - [*75, 11]
            reached: 1
            exchanges: &82 [*76, *77]
            endings: &83 {A: *24, B: *24}
            logs: {}
            state:
              clock: {start: 1798744019.142912, length: 0.16390466690063477}
              changes:
              - table: *25
                row: ["6", "1", "1", "2026-12-31 19:06:59.173654", null]
                count: 1
              - table: *25
                row: ["7", "1", "2", "2026-12-31 19:06:59.24981", null]
                count: 1
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 2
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
              clock: {start: 1798744021.42782, length: 0.5973532199859619}
              changes:
              - table: *25
                row: ["13", "1", "1", "2026-12-31 19:07:01.641352", null]
                count: 1
              - table: *25
                row: ["14", "1", "2", "2026-12-31 19:07:01.894087", null]
                count: 1
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *21, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*72], swaps_workers: false}
            fault: null
            steps:
            - *84
            - *85
            - *86
            - *87
            - *88
            - *89
            - *90
            - *91
            - *92
            - *93
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *94
            - *95
            - [&100 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *72, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [&101 {id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [&102 {id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *65
            endings: *66
            logs: {}
            state:
              clock: {start: 1798744024.8347986, length: 0.42107129096984863}
              changes:
              - table: *25
                row: ["20", "1", "2", "2026-12-31 19:07:04.951175", null]
                count: 1
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *84
            - *85
            - *86
            - *88
            - *89
            - *90
            - *87
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *96, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            - *93
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *94
            - *95
            - *97
            - *98
            - *99
            - [*100, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [*101, 10]
            - [*102, 11]
            reached: 1
            exchanges: [*77, *76]
            endings: *83
            logs: {}
            state:
              clock: {start: 1798744025.3225822, length: 0.3752727508544922}
              changes:
              - table: *25
                row: ["21", "1", "2", "2026-12-31 19:07:05.439818", null]
                count: 1
              - table: *25
                row: ["22", "1", "1", "2026-12-31 19:07:05.573539", null]
                count: 1
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
