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
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &26 {slot: A, statement: &2 {Sql: [['SELECT stock FROM products WHERE id = $1 ', ["1"]]]}, preamble: [begin], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &67 {Sql: [[INSERT INTO orders (buyer) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &32 [{id: &12 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [&33 {id: &44 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &61 [&34 {id: &48 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&36 {id: &10 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &37 [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&49 {slot: A, request: 'GET /postgresjs_plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /postgresjs_plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744051.2277937, length: 0.14089632034301758}
          changes:
          - table: &16
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", null, "1", "2026-12-31 19:07:31.272032", null]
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
          ports: &19 [18228, 18250, 19713, 19823, 34343, 34925, 34971, 35011, 35915, 38989, 40343, 40633, 41045, 42905, 43359, 43441, 43889, 44255, 44861, 44915, 45305, 46761]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - &65 {slot: B, statement: *2, preamble: [begin], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: &45 {Sql: [[INSERT INTO orders (buyer) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: {Sql: [[commit, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &41
        - &71 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &75 [{id: &46 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &76 [{id: &47 {actor: B, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &42 [&50 {slot: B, request: 'GET /postgresjs_plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /postgresjs_plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &43 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798744051.391216, length: 0.16539883613586426}
          changes:
          - table: *16
            row: ["3", null, "2", "2026-12-31 19:07:31.439033", null]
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
      - plan: *20
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744051.5786102, length: 0.2748711109161377}
          changes:
          - table: *16
            row: ["4", null, "1", "2026-12-31 19:07:31.676218", null]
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
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744052.6209183, length: 0.14913463592529297}
            changes:
            - table: *16
              row: ["7", null, "1", "2026-12-31 19:07:32.672629", null]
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
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744052.8008444, length: 0.11710000038146973}
            changes:
            - table: *16
              row: ["8", null, "1", "2026-12-31 19:07:32.849582", null]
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
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744052.9572089, length: 1.337113618850708}
            changes:
            - table: *16
              row: ["9", null, "1", "2026-12-31 19:07:33.049009", null]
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
          plan: *20
          fault: null
          steps:
          - *26
          - *27
          - *28
          - *29
          - *30
          - *31
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *32
          - [*33, 2]
          - [*34, 3]
          - [*35, 4]
          - [*36, 1]
          - *37
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744054.3414583, length: 0.18869709968566895}
            changes:
            - table: *16
              row: ["10", null, "1", "2026-12-31 19:07:34.4442", null]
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
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *43
          logs: {}
          state:
            clock: {start: 1798744054.5893636, length: 0.15459513664245605}
            changes:
            - table: *16
              row: ["11", null, "2", "2026-12-31 19:07:34.686425", null]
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
            plan: &51 {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps: &52
            - *26
            - *28
            - &57 {slot: B, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *29
            - *30
            events: &53 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &54
            - *32
            - [&62 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&63 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *48, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&64 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &55 [*49, *50]
            endings: &56 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798744051.905085, length: 0.290632963180542}
              changes:
              - table: *16
                row: ["5", null, "2", "2026-12-31 19:07:32.086086", null]
                count: 1
              - table: *16
                row: ["6", null, "1", "2026-12-31 19:07:32.017475", null]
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
          - plan: *51
            fault: null
            steps: *52
            events: *53
            trace: *54
            reached: 1
            exchanges: *55
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744054.7936592, length: 0.3372914791107178}
              changes:
              - table: *16
                row: ["12", null, "2", "2026-12-31 19:07:34.979828", null]
                count: 1
              - table: *16
                row: ["13", null, "1", "2026-12-31 19:07:34.851984", null]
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
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *28
            - *29
            - *30
            - *57
            - *58
            - *59
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *60
            - *61
            - [*62, 4]
            - [*63, 5]
            - [*64, 3]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *55
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744055.1835215, length: 0.38123345375061035}
              changes:
              - table: *16
                row: ["14", null, "1", "2026-12-31 19:07:35.303402", null]
                count: 1
              - table: *16
                row: ["15", null, "2", "2026-12-31 19:07:35.451859", null]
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
            plan: {order: [B, A], pauses: [*46], swaps_workers: false}
            fault: null
            steps:
            - *65
            - *66
            - &72 {slot: A, statement: *2, preamble: [begin], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *69
            - *70
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *71
            - [&77 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&78 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&79 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &80 [*50, *49]
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744056.0637825, length: 0.2944791316986084}
              changes:
              - table: *16
                row: ["18", null, "1", "2026-12-31 19:07:36.257552", null]
                count: 1
              - table: *16
                row: ["19", null, "2", "2026-12-31 19:07:36.161712", null]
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *65
            - *66
            - *69
            - *70
            - *72
            - *73
            - *74
            - *68
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *71
            - *75
            - *76
            - [*77, 4]
            - [*78, 5]
            - [*79, 3]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *80
            endings: *56
            logs: {}
            state:
              clock: {start: 1798744056.3911052, length: 0.40149664878845215}
              changes:
              - table: *16
                row: ["20", null, "2", "2026-12-31 19:07:36.469912", null]
                count: 1
              - table: *16
                row: ["21", null, "1", "2026-12-31 19:07:36.586472", null]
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
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744063.4316065, length: 0.5713233947753906}
            changes:
            - table: *16
              row: ["32", null, "1", "2026-12-31 19:07:43.593559", null]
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
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *43
          logs: {}
          state:
            clock: {start: 1798744064.0874796, length: 0.293867826461792}
            changes:
            - table: *16
              row: ["33", null, "2", "2026-12-31 19:07:44.183748", null]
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
  independent: []
  aborted: null
