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
    progress: {coverage: {run: [10, 2], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - &40 {slot: A, statement: &2 {Sql: [[SELECT lock_version FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [lock_version], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &4 {Sql: [[UPDATE products SET lock_version = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: &65 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: &6 {Sql: [[UPDATE products SET lock_version = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &47 [{id: &18 {actor: A, label: 1700086191, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &56 [&80 {id: &19 {actor: A, label: 2673599260, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &57 [&81 {id: &20 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&82 {id: &52 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&83 {id: &59 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&84 {id: &21 {actor: A, label: 2673599260, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&85 {id: &14 {actor: B, label: 1700086191, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &86 [{id: &15 {actor: B, label: 2673599260, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &87 [{id: &16 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &88 [{id: &17 {actor: B, label: 2673599260, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&70 {slot: A, request: 'GET /flag_lock?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &69 {slot: B, request: 'GET /flag_lock?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &33 {A: &23 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &22 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744198.847608, length: 0.45949482917785645}
          changes:
          - table: &24
              name: orders
              columns: [&7 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &8 {name: created_at, is_key: false, data_type: "", is_generated: false}, &9 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:09:59.086172", null]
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
          ports: &27 [12579, 17046, 18760, 28704, 32961, 33173, 33193, 33395, 33629, 34495, 36501, 37371, 37759, 39205, 39553, 40431, 41221, 41979, 44127, 45989, 46149, 46657]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &61 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: &44 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &37
        - &68 [&96 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &75 [&97 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &76 [&98 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&99 {id: &48 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&100 {id: &49 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&101 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&102 {id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &103 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &104 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &105 [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &38 [&51 {slot: B, request: 'GET /flag_lock?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &50 {slot: A, request: 'GET /flag_lock?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &39 {A: *22, B: *23}
        logs: {}
        state:
          clock: {start: 1798744199.3403456, length: 0.33160901069641113}
          changes:
          - table: *24
            row: ["3", "1", "2", "2026-12-31 19:09:59.452769", null]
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
      - plan: *28
        fault: null
        steps: *29
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798744199.7064548, length: 0.3473846912384033}
          changes:
          - table: *24
            row: ["4", "1", "1", "2026-12-31 19:09:59.86198", null]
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
            clock: {start: 1798744200.7048845, length: 0.5083017349243164}
            changes:
            - table: *24
              row: ["6", "1", "2", "2026-12-31 19:10:00.892708", null]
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
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *42
            - *43
            - &92 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &93 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - &95 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *47
            - &107 [&58 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &108 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &109 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&60 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &106 [*50, *51]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798744200.167847, length: 0.4877638816833496}
              changes:
              - table: *24
                row: ["5", "1", "2", "2026-12-31 19:10:00.519489", null]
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
            plan: {order: [A, B], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *53
            - *54
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &73 {Rows: {columns: [lock_version], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *47
            - *56
            - *57
            - [*58, 4]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [*60, 6]
            reached: 1
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744201.328979, length: 0.48012495040893555}
              changes:
              - table: *24
                row: ["7", "1", "1", "2026-12-31 19:10:01.754081", null]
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
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *61
            - *62
            - *63
            - *64
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *65, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *68
            - [&77 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&78 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*69, *70]
            endings: *33
            logs: {}
            state:
              clock: {start: 1798744203.462601, length: 0.44948816299438477}
              changes:
              - table: *24
                row: ["11", "1", "1", "2026-12-31 19:10:03.820673", null]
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
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*48], swaps_workers: false}
            fault: null
            steps:
            - *61
            - *62
            - *71
            - *72
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *73, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - *67
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *68
            - *75
            - *76
            - [*77, 4]
            - [{id: *48, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [*78, 6]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798744203.9808662, length: 0.3629729747772217}
              changes:
              - table: *24
                row: ["12", "1", "2", "2026-12-31 19:10:04.312361", null]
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
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798744206.3310235, length: 0.3137984275817871}
            changes:
            - table: *24
              row: ["19", "1", "1", "2026-12-31 19:10:06.440866", null]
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
          plan: *28
          fault: null
          steps: &89
          - *40
          - *42
          - *41
          - *53
          - *54
          - *55
          - *46
          - *43
          - *79
          - *45
          events: &90 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
          trace: &91
          - *47
          - [*80, 2]
          - [*81, 3]
          - [*82, 4]
          - [*83, 5]
          - [*84, 6]
          - [*85, 1]
          - *86
          - *87
          - *88
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798744206.714247, length: 0.34973907470703125}
            changes:
            - table: *24
              row: ["20", "1", "1", "2026-12-31 19:10:06.947427", null]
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
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798744207.1385944, length: 1.4702849388122559}
            changes:
            - table: *24
              row: ["21", "1", "1", "2026-12-31 19:10:07.308299", null]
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
          plan: *28
          fault: null
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798744208.6596887, length: 0.220872163772583}
            changes:
            - table: *24
              row: ["22", "1", "1", "2026-12-31 19:10:08.823484", null]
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
          plan: *34
          fault: null
          steps:
          - *40
          - *42
          - *43
          - *92
          - *93
          - *94
          - *45
          - *41
          - *95
          - *46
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
          endings: *39
          logs: {}
          state:
            clock: {start: 1798744208.92365, length: 0.2362992763519287}
            changes:
            - table: *24
              row: ["23", "1", "2", "2026-12-31 19:10:09.08372", null]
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
            plan: &110 {order: [A, B], pauses: [*19, *48], swaps_workers: false}
            fault: null
            steps: &111
            - *40
            - *41
            - *42
            - *43
            - *92
            - *93
            - *53
            - *54
            - *55
            - *46
            - *94
            - *45
            events: &112 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 5}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &113
            - *47
            - *107
            - *108
            - *109
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *52, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *59, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 9]
            - [{id: *48, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *49, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            reached: 2
            exchanges: &114 [*70, *51]
            endings: &115 {A: *23, B: *23}
            logs: {}
            state:
              clock: {start: 1798744205.9156337, length: 0.3308298587799072}
              changes:
              - table: *24
                row: ["17", "1", "1", "2026-12-31 19:10:06.148759", null]
                count: 1
              - table: *24
                row: ["18", "1", "2", "2026-12-31 19:10:06.201194", null]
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
          number: 12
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
              clock: {start: 1798744209.2064567, length: 0.3534200191497803}
              changes:
              - table: *24
                row: ["24", "1", "1", "2026-12-31 19:10:09.464392", null]
                count: 1
              - table: *24
                row: ["25", "1", "2", "2026-12-31 19:10:09.531659", null]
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
    follow_ups: [[race, 12, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
