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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1 FOR UPDATE, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &57 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &21 [&28 [{id: &11 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &29 [&32 {id: &40 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: &44 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&31 {id: &10 {actor: B, label: 2314499885, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&45 {slot: A, request: 'GET /for_update_no_txn?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /for_update_no_txn?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744017.8663597, length: 0.18294572830200195}
          changes:
          - table: &14
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:06:57.958357", null]
            count: 1
          - &15
            table: &6
              name: products
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *4, *5]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &16
            table: *6
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12624, 13043, 15733, 21310, 33555, 35547, 35963, 35983, 36305, 37565, 38235, 40241, 41589, 43125, 43159, 45139, 45353, 45421, 45877, 46121, 46581, 46707]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &55 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: &41 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &37 [&59 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], &60 [{id: &42 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &43 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &38 [&46 {slot: B, request: 'GET /for_update_no_txn?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /for_update_no_txn?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &39 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798744018.1159499, length: 0.23970246315002441}
          changes:
          - table: *14
            row: ["3", "1", "2", "2026-12-31 19:06:58.251391", null]
            count: 1
          - *15
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744018.3702307, length: 0.21874308586120605}
          changes:
          - table: *14
            row: ["4", "1", "1", "2026-12-31 19:06:58.47044", null]
            count: 1
          - *15
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744019.3378491, length: 0.11768174171447754}
            changes:
            - table: *14
              row: ["7", "1", "1", "2026-12-31 19:06:59.390708", null]
              count: 1
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *24
          - *25
          - *26
          - *27
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
          trace: [*28, *29, &33 [*30, 3], [*31, 2]]
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744019.4814699, length: 0.09261298179626465}
            changes:
            - table: *14
              row: ["8", "1", "1", "2026-12-31 19:06:59.544181", null]
              count: 1
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744019.5857549, length: 1.2359039783477783}
            changes:
            - table: *14
              row: ["9", "1", "1", "2026-12-31 19:06:59.621442", null]
              count: 1
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *24
          - *26
          - *25
          - *27
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*28, [*32, 2], *33, [*31, 1]]
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744020.879308, length: 0.13111042976379395}
            changes:
            - table: *14
              row: ["10", "1", "1", "2026-12-31 19:07:00.973958", null]
              count: 1
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798744021.0414124, length: 0.14628076553344727}
            changes:
            - table: *14
              row: ["11", "1", "2", "2026-12-31 19:07:01.110887", null]
              count: 1
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps: &48
            - *24
            - *25
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *41, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            events: &49 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &50
            - *28
            - [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&54 {id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &51 [*45, *46]
            endings: &52 {A: *13, B: *13}
            logs: {}
            state:
              clock: {start: 1798744018.6396523, length: 0.25917482376098633}
              changes:
              - table: *14
                row: ["5", "1", "2", "2026-12-31 19:06:58.844101", null]
                count: 1
              - table: *14
                row: ["6", "1", "1", "2026-12-31 19:06:58.884245", null]
                count: 1
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *51
            endings: *52
            logs: {}
            state:
              clock: {start: 1798744021.2428186, length: 0.30719804763793945}
              changes:
              - table: *14
                row: ["12", "1", "2", "2026-12-31 19:07:01.478623", null]
                count: 1
              - table: *14
                row: ["13", "1", "1", "2026-12-31 19:07:01.506425", null]
                count: 1
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*28, *29, [*53, 3], [*54, 2]]
            reached: 1
            exchanges: *22
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744021.6636972, length: 0.41480302810668945}
              changes:
              - table: *14
                row: ["14", "1", "1", "2026-12-31 19:07:02.042377", null]
                count: 1
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*42], swaps_workers: false}
            fault: null
            steps:
            - *55
            - *56
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *59
            - [&61 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&62 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*46, *45]
            endings: *52
            logs: {}
            state:
              clock: {start: 1798744022.2188756, length: 0.3330416679382324}
              changes:
              - table: *14
                row: ["15", "1", "1", "2026-12-31 19:07:02.503952", null]
                count: 1
              - table: *14
                row: ["16", "1", "2", "2026-12-31 19:07:02.529226", null]
                count: 1
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps: *35
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*59, *60, [*61, 3], [*62, 2]]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798744022.6319838, length: 0.4019901752471924}
              changes:
              - table: *14
                row: ["17", "1", "2", "2026-12-31 19:07:03.008305", null]
                count: 1
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE products SET stock = 0 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
