Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &47
        - &29 {slot: A, statement: &2 {Sql: [[SELECT pg_advisory_lock(1), []]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [pg_advisory_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &13 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &67 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &6 {Sql: [[SELECT pg_advisory_unlock(1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [pg_advisory_unlock], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &14 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &49
        - &56 [&70 {id: &19 {actor: A, label: 1289266604, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [&71 {id: &20 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &91 [&58 {id: &35 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &92 [&59 {id: &36 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &93 [&60 {id: &21 {actor: A, label: 2749590791, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&61 {id: &22 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&62 {id: &15 {actor: B, label: 1289266604, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &63 [{id: &16 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &64 [{id: &17 {actor: B, label: 2749590791, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &65 [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &50 [&37 {slot: A, request: 'GET /advisory_early_unlock?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &76 {slot: B, request: 'GET /advisory_early_unlock?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &51 {A: &24 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &23 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583706.0795374, length: 0.24901533126831055}
          changes:
          - table: &25
              name: orders
              columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &9 {name: created_at, is_key: false, data_type: "", is_generated: false}, &10 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:35:06.1223", null]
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
          ports: &28 [14978, 24718, 26947, 29366, 33765, 34281, 35609, 35959, 36253, 37083, 37451, 38441, 38957, 39227, 40355, 40997, 43433, 43775, 44057, 44839, 46587, 46785]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &38 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &90 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - &78 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &103 [&79 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &107 [&80 {id: &44 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &108 [&81 {id: &45 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &109 [&82 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&83 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&84 {id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &85 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &86 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &87 [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &88 [&46 {slot: B, request: 'GET /advisory_early_unlock?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /advisory_early_unlock?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &89 {A: *23, B: *24}
        logs: {}
        state:
          clock: {start: 1798583706.3467827, length: 0.22366571426391602}
          changes:
          - table: *25
            row: ["3", "1", "2", "2026-12-29 22:35:06.419873", null]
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *29
        - *30
        - *31
        - *32
        - *33
        - *34
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *36, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*37]
        endings: {A: *24}
        logs: {}
        state:
          clock: {start: 1798583706.589769, length: 0.08263754844665527}
          changes:
          - table: *25
            row: ["4", "1", "1", "2026-12-29 22:35:06.640054", null]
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
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *38
        - *39
        - *40
        - *41
        - *42
        - *43
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *44, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*46]
        endings: {B: *24}
        logs: {}
        state:
          clock: {start: 1798583706.6847074, length: 0.11487627029418945}
          changes:
          - table: *25
            row: ["5", "1", "2", "2026-12-29 22:35:06.740975", null]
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
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *47
        events: *48
        trace: *49
        reached: 0
        exchanges: *50
        endings: *51
        logs: {}
        state:
          clock: {start: 1798583706.8247495, length: 0.21016240119934082}
          changes:
          - table: *25
            row: ["6", "1", "1", "2026-12-29 22:35:06.885082", null]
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
            plan: {order: [A, B], pauses: [*35]}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *52
            - *32
            - *33
            - *34
            - *53
            - *54
            - *55
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *56
            - *57
            - [&94 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [&95 {id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [&96 {id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798583707.0686414, length: 0.19048476219177246}
              changes:
              - table: *25
                row: ["7", "1", "1", "2026-12-29 22:35:07.127189", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *47
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798583707.5108538, length: 0.21525263786315918}
            changes:
            - table: *25
              row: ["10", "1", "1", "2026-12-29 22:35:07.57925", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *29
          - *30
          - *52
          - *31
          - *32
          - *33
          - *34
          - *53
          - *54
          - *55
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - *56
          - *57
          - &72 [*58, 3]
          - &73 [*59, 4]
          - &74 [*60, 5]
          - &75 [*61, 6]
          - [*62, 2]
          - *63
          - *64
          - *65
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798583707.755403, length: 0.1364448070526123}
            changes:
            - table: *25
              row: ["11", "1", "1", "2026-12-29 22:35:07.811759", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *47
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798583707.9092453, length: 1.3705697059631348}
            changes:
            - table: *25
              row: ["12", "1", "1", "2026-12-29 22:35:07.941834", null]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *38
          - *66
          - &104 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &105 {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &106 {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *69
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace:
          - [*70, 1]
          - [*71, 2]
          - *72
          - *73
          - *74
          - *75
          - [*62, 0]
          - *63
          - *64
          - *65
          reached: 0
          exchanges: [*76, *37]
          endings: *51
          logs: {}
          state:
            clock: {start: 1798583709.36651, length: 0.23830962181091309}
            changes:
            - table: *25
              row: ["13", "1", "1", "2026-12-29 22:35:09.466554", null]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *38
          - *66
          - *39
          - *40
          - *41
          - *42
          - *43
          - *77
          - *68
          - *69
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
          trace:
          - *78
          - [*79, 2]
          - [*80, 3]
          - [*81, 4]
          - [*82, 5]
          - [*83, 6]
          - [*84, 1]
          - *85
          - *86
          - *87
          reached: 0
          exchanges: *88
          endings: *89
          logs: {}
          state:
            clock: {start: 1798583709.6286464, length: 0.24811029434204102}
            changes:
            - table: *25
              row: ["14", "1", "2", "2026-12-29 22:35:09.705992", null]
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
            plan: &97 {order: [A, B], pauses: [*22]}
            fault: null
            steps: &98
            - *29
            - *30
            - *31
            - *32
            - *33
            - *34
            - *52
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *90, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - *55
            events: &99 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &100
            - *56
            - *57
            - *91
            - *92
            - *93
            - [*94, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [*95, 10]
            - [*96, 11]
            reached: 1
            exchanges: &101 [*37, *46]
            endings: &102 {A: *24, B: *24}
            logs: {}
            state:
              clock: {start: 1798583707.2770085, length: 0.21099638938903809}
              changes:
              - table: *25
                row: ["8", "1", "1", "2026-12-29 22:35:07.344772", null]
                count: 1
              - table: *25
                row: ["9", "1", "2", "2026-12-29 22:35:07.416645", null]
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
          - plan: *97
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *101
            endings: *102
            logs: {}
            state:
              clock: {start: 1798583709.9162946, length: 0.29468274116516113}
              changes:
              - table: *25
                row: ["15", "1", "1", "2026-12-29 22:35:09.975565", null]
                count: 1
              - table: *25
                row: ["16", "1", "2", "2026-12-29 22:35:10.080753", null]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*44]}
            fault: null
            steps:
            - *38
            - *39
            - *40
            - *66
            - *41
            - *42
            - *43
            - *77
            - *68
            - *69
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *78
            - *103
            - [&110 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [&111 {id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [&112 {id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *88
            endings: *89
            logs: {}
            state:
              clock: {start: 1798583710.2631125, length: 0.4530503749847412}
              changes:
              - table: *25
                row: ["17", "1", "2", "2026-12-29 22:35:10.384393", null]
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
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*18]}
            fault: null
            steps:
            - *38
            - *39
            - *40
            - *41
            - *42
            - *43
            - *66
            - *104
            - *105
            - *106
            - *68
            - *69
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *78
            - *103
            - *107
            - *108
            - *109
            - [*110, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [*111, 10]
            - [*112, 11]
            reached: 1
            exchanges: [*46, *37]
            endings: *102
            logs: {}
            state:
              clock: {start: 1798583710.7867215, length: 0.45428919792175293}
              changes:
              - table: *25
                row: ["18", "1", "2", "2026-12-29 22:35:10.899937", null]
                count: 1
              - table: *25
                row: ["19", "1", "1", "2026-12-29 22:35:11.078305", null]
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
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
