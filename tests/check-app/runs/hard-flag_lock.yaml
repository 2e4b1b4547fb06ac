Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [10, 3], missed: [0, 0], pending: [0, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &46
        - &28 {slot: A, statement: &2 {Sql: [[SELECT lock_version FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [lock_version], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &4 {Sql: [[UPDATE products SET lock_version = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &68 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &6 {Sql: [[UPDATE products SET lock_version = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &48
        - &60 [&81 {id: &18 {actor: A, label: 1700086191, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [&82 {id: &19 {actor: A, label: 2673599260, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [&83 {id: &20 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&84 {id: &34 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&85 {id: &35 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&86 {id: &21 {actor: A, label: 2673599260, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&87 {id: &14 {actor: B, label: 1700086191, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &88 [{id: &15 {actor: B, label: 2673599260, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &89 [{id: &16 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &90 [{id: &17 {actor: B, label: 2673599260, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &49 [&36 {slot: A, request: 'GET /flag_lock?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &71 {slot: B, request: 'GET /flag_lock?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &50 {A: &23 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &22 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798582868.464304, length: 0.17563843727111816}
          changes:
          - table: &24
              name: orders
              columns: [&7 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &8 {name: created_at, is_key: false, data_type: "", is_generated: false}, &9 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:21:08.539946", null]
            count: 1
          - &25
            table: &10
              name: products
              columns: [*7, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *8, *9]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &26
            table: *10
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [16824, 19247, 25532, 26361, 33027, 33523, 33557, 34461, 34857, 34915, 35135, 35433, 35973, 36299, 36651, 38637, 39111, 39123, 42503, 44743, 45989, 46259]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &51
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &58 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &53
        - &70 [&96 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &73 [&97 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &74 [&98 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&99 {id: &43 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&100 {id: &44 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&101 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&102 {id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &103 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &104 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &105 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &54 [&45 {slot: B, request: 'GET /flag_lock?buyer=2', status: 200, location: null, is_dropped: false, body: []}, &61 {slot: A, request: 'GET /flag_lock?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &55 {A: *22, B: *23}
        logs: {}
        state:
          clock: {start: 1798582868.6601744, length: 0.3175995349884033}
          changes:
          - table: *24
            row: ["3", "1", "2", "2026-12-29 22:21:08.804074", null]
            count: 1
          - *25
          - *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *28
        - *29
        - *30
        - *31
        - *32
        - *33
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *34, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*36]
        endings: {A: *23}
        logs: {}
        state:
          clock: {start: 1798582868.9971213, length: 0.10876774787902832}
          changes:
          - table: *24
            row: ["4", "1", "1", "2026-12-29 22:21:09.092575", null]
            count: 1
          - *25
          - *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *37
        - *38
        - *39
        - *40
        - *41
        - *42
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *43, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*45]
        endings: {B: *23}
        logs: {}
        state:
          clock: {start: 1798582869.123501, length: 0.12162017822265625}
          changes:
          - table: *24
            row: ["5", "1", "2", "2026-12-29 22:21:09.189137", null]
            count: 1
          - *25
          - *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *46
        events: *47
        trace: *48
        reached: 0
        exchanges: *49
        endings: *50
        logs: {}
        state:
          clock: {start: 1798582869.2743945, length: 0.25523972511291504}
          changes:
          - table: *24
            row: ["6", "1", "1", "2026-12-29 22:21:09.375067", null]
            count: 1
          - *25
          - *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *51
          events: *52
          trace: *53
          reached: 0
          exchanges: *54
          endings: *55
          logs: {}
          state:
            clock: {start: 1798582869.858803, length: 0.24081826210021973}
            changes:
            - table: *24
              row: ["8", "1", "2", "2026-12-29 22:21:09.984881", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *28
            - *29
            - *56
            - *57
            - &92 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &93 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *59
            - &95 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *60
            - &107 [&64 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &108 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &109 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&65 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &106 [*61, *45]
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582869.5835125, length: 0.24748778343200684}
              changes:
              - table: *24
                row: ["7", "1", "2", "2026-12-29 22:21:09.750218", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*34]}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *31
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &72 {Rows: {columns: [lock_version], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *60
            - *62
            - *63
            - [*64, 4]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [*65, 6]
            reached: 1
            exchanges: *49
            endings: *50
            logs: {}
            state:
              clock: {start: 1798582870.1252081, length: 0.2144019603729248}
              changes:
              - table: *24
                row: ["9", "1", "1", "2026-12-29 22:21:10.305564", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *37
            - *38
            - *66
            - *67
            - &77 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - &80 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *70
            - [&75 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&76 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &91 [*71, *36]
            endings: *50
            logs: {}
            state:
              clock: {start: 1798582870.3928084, length: 0.3396880626678467}
              changes:
              - table: *24
                row: ["10", "1", "1", "2026-12-29 22:21:10.632265", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*43]}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - *40
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *72, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *42
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *70
            - *73
            - *74
            - [*75, 4]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [*76, 6]
            reached: 1
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798582870.7751176, length: 0.29025864601135254}
              changes:
              - table: *24
                row: ["11", "1", "2", "2026-12-29 22:21:11.024821", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *46
          events: *47
          trace: *48
          reached: 0
          exchanges: *49
          endings: *50
          logs: {}
          state:
            clock: {start: 1798582873.5083728, length: 0.13566160202026367}
            changes:
            - table: *24
              row: ["22", "1", "1", "2026-12-29 22:21:13.536104", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *46
          events: *47
          trace: *48
          reached: 0
          exchanges: *49
          endings: *50
          logs: {}
          state:
            clock: {start: 1798582873.6644876, length: 0.14203429222106934}
            changes:
            - table: *24
              row: ["23", "1", "1", "2026-12-29 22:21:13.737367", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *46
          events: *47
          trace: *48
          reached: 0
          exchanges: *49
          endings: *50
          logs: {}
          state:
            clock: {start: 1798582873.8331325, length: 1.3755605220794678}
            changes:
            - table: *24
              row: ["24", "1", "1", "2026-12-29 22:21:13.959108", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *37
          - *66
          - *67
          - *77
          - *78
          - *79
          - *69
          - *38
          - *80
          - *42
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - [*81, 1]
          - [*82, 2]
          - [*83, 3]
          - [*84, 4]
          - [*85, 5]
          - [*86, 6]
          - [*87, 0]
          - *88
          - *89
          - *90
          reached: 0
          exchanges: *91
          endings: *50
          logs: {}
          state:
            clock: {start: 1798582875.293352, length: 0.42687010765075684}
            changes:
            - table: *24
              row: ["25", "1", "1", "2026-12-29 22:21:15.544482", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *28
          - *56
          - *57
          - *92
          - *93
          - *94
          - *59
          - *29
          - *95
          - *33
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace:
          - [*96, 1]
          - [*97, 2]
          - [*98, 3]
          - [*99, 4]
          - [*100, 5]
          - [*101, 6]
          - [*102, 0]
          - *103
          - *104
          - *105
          reached: 0
          exchanges: *106
          endings: *55
          logs: {}
          state:
            clock: {start: 1798582875.7477376, length: 0.18754935264587402}
            changes:
            - table: *24
              row: ["26", "1", "2", "2026-12-29 22:21:15.875437", null]
              count: 1
            - *25
            - *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &110 {order: [A, B], pauses: [*19, *43]}
            fault: null
            steps: &111
            - *28
            - *29
            - *56
            - *57
            - *92
            - *93
            - *30
            - *31
            - *32
            - *33
            - *94
            - *59
            events: &112 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &113
            - *60
            - *107
            - *108
            - *109
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            reached: 2
            exchanges: &114 [*36, *45]
            endings: &115 {A: *23, B: *23}
            logs: {}
            state:
              clock: {start: 1798582873.3107529, length: 0.18359780311584473}
              changes:
              - table: *24
                row: ["20", "1", "1", "2026-12-29 22:21:13.454898", null]
                count: 1
              - table: *24
                row: ["21", "1", "2", "2026-12-29 22:21:13.477486", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 13
          replays:
          - plan: *110
            fault: null
            steps: *111
            events: *112
            trace: *113
            reached: 2
            exchanges: *114
            endings: *115
            logs: {}
            state:
              clock: {start: 1798582875.9679677, length: 0.2741832733154297}
              changes:
              - table: *24
                row: ["27", "1", "1", "2026-12-29 22:21:16.166635", null]
                count: 1
              - table: *24
                row: ["28", "1", "2", "2026-12-29 22:21:16.19671", null]
                count: 1
              - *25
              - *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 13, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
