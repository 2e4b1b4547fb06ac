Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &30
        - &18 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1 FOR UPDATE, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &57 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &32 [&36 [{id: &11 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &58 [&37 {id: &21 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&38 {id: &22 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&39 {id: &10 {actor: B, label: 2314499885, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &33 [&23 {slot: A, request: 'GET /for_update_no_txn?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /for_update_no_txn?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &34 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583728.65452, length: 0.1987459659576416}
          changes:
          - table: &14
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:35:28.711238", null]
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
          ports: &17 [15684, 16571, 17186, 18660, 33837, 34231, 34357, 37267, 37637, 37733, 37983, 39447, 40207, 40891, 41441, 41605, 42113, 44451, 45087, 45091, 45699, 46323]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &61
        - &24 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &50 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&44 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], &62 [&45 {id: &27 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&46 {id: &28 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&47 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &48 [&29 {slot: B, request: 'GET /for_update_no_txn?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /for_update_no_txn?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &49 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798583728.8814952, length: 0.23623418807983398}
          changes:
          - table: *14
            row: ["3", "1", "2", "2026-12-29 22:35:28.977947", null]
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *18
        - *19
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*23]
        endings: {A: *13}
        logs: {}
        state:
          clock: {start: 1798583729.1320717, length: 0.08500957489013672}
          changes:
          - table: *14
            row: ["4", "1", "1", "2026-12-29 22:35:29.205033", null]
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
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *24
        - *25
        - *26
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*29]
        endings: {B: *13}
        logs: {}
        state:
          clock: {start: 1798583729.232571, length: 0.1093606948852539}
          changes:
          - table: *14
            row: ["5", "1", "2", "2026-12-29 22:35:29.304088", null]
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
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *30
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583729.4072201, length: 0.28249454498291016}
          changes:
          - table: *14
            row: ["6", "1", "1", "2026-12-29 22:35:29.563579", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583729.9496062, length: 0.24144387245178223}
            changes:
            - table: *14
              row: ["9", "1", "1", "2026-12-29 22:35:30.01724", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &40
          - *18
          - *35
          - *19
          - *20
          events: &41 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &42 [*36, [*37, 2], [*38, 3], [*39, 1]]
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583730.2188022, length: 0.16817760467529297}
            changes:
            - table: *14
              row: ["10", "1", "1", "2026-12-29 22:35:30.342536", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583730.4117312, length: 1.2950921058654785}
            changes:
            - table: *14
              row: ["11", "1", "1", "2026-12-29 22:35:30.521432", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583731.7156372, length: 0.14688324928283691}
            changes:
            - table: *14
              row: ["12", "1", "1", "2026-12-29 22:35:31.831157", null]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *24
          - *43
          - *25
          - *26
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*44, [*45, 2], [*46, 3], [*47, 1]]
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798583731.8983145, length: 0.12695932388305664}
            changes:
            - table: *14
              row: ["13", "1", "2", "2026-12-29 22:35:31.987391", null]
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
            plan: &51 {order: [A, B], pauses: [*21]}
            fault: null
            steps: &52
            - *18
            - *19
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &53 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &54
            - *36
            - [&59 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&60 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &55 [*23, *29]
            endings: &56 {A: *13, B: *13}
            logs: {}
            state:
              clock: {start: 1798583729.72404, length: 0.18451857566833496}
              changes:
              - table: *14
                row: ["7", "1", "2", "2026-12-29 22:35:29.833467", null]
                count: 1
              - table: *14
                row: ["8", "1", "1", "2026-12-29 22:35:29.85807", null]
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
              clock: {start: 1798583732.050756, length: 0.15848350524902344}
              changes:
              - table: *14
                row: ["14", "1", "2", "2026-12-29 22:35:32.1796", null]
                count: 1
              - table: *14
                row: ["15", "1", "1", "2026-12-29 22:35:32.200298", null]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27]}
            fault: null
            steps:
            - *24
            - *25
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *57, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *44
            - [&63 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*29, *23]
            endings: *56
            logs: {}
            state:
              clock: {start: 1798583732.229977, length: 0.16770076751708984}
              changes:
              - table: *14
                row: ["16", "1", "1", "2026-12-29 22:35:32.351946", null]
                count: 1
              - table: *14
                row: ["17", "1", "2", "2026-12-29 22:35:32.379571", null]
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
            plan: {order: [A, B], pauses: [*22]}
            fault: null
            steps: *30
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*36, *58, [*59, 3], [*60, 2]]
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798583732.4103758, length: 0.13344168663024902}
              changes:
              - table: *14
                row: ["18", "1", "1", "2026-12-29 22:35:32.539668", null]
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
            plan: {order: [B, A], pauses: [*28]}
            fault: null
            steps: *61
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*44, *62, [*63, 3], [*64, 2]]
            reached: 1
            exchanges: *48
            endings: *49
            logs: {}
            state:
              clock: {start: 1798583732.563588, length: 0.1259148120880127}
              changes:
              - table: *14
                row: ["19", "1", "2", "2026-12-29 22:35:32.653613", null]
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
  aborted: null
