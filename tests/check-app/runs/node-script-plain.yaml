Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &33
        - &21 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: &3 [BEGIN ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &9 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &37 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &35
        - &47 [&39 {id: &13 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&40 {id: &25 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&41 {id: &26 {actor: A, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: &11 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &44 [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &36 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798583526.7464228, length: 2.0671653747558594}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-29 22:32:07.756747", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13106, 16994, 20147, 22982, 33195, 33687, 34923, 35367, 35599, 35601, 38839, 39289, 40143, 40421, 40993, 41043, 42791, 43351, 43633, 44895, 45199, 45811]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &93
        - &27 {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &51 {Sql: [['INSERT INTO orders (product_id, buyer) VALUES (1, $1)', ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &94 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &95
        - &79 [&52 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &80 [&53 {id: &31 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &81 [&54 {id: &32 {actor: B, label: 3972855784, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&55 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&56 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &57 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &58 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798583528.8369207, length: 2.4715967178344727}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-29 22:32:09.819685", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &85
        - *21
        - *22
        - *23
        - *24
        events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &87 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &88 {A: *16}
        logs: {}
        state:
          clock: {start: 1798583531.3568869, length: 1.0613553524017334}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-29 22:32:12.320797", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &89
        - *27
        - *28
        - *29
        - *30
        events: &90 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &91 [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *31, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &92 {B: *16}
        logs: {}
        state:
          clock: {start: 1798583532.439609, length: 0.9057109355926514}
          changes:
          - table: *17
            row: ["5", "1", "2", "2026-12-29 22:32:13.256545", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *33
        events: *34
        trace: *35
        reached: 0
        exchanges: []
        endings: *36
        logs: {}
        state:
          clock: {start: 1798583533.3849914, length: 1.9620087146759033}
          changes:
          - table: *17
            row: ["6", "1", "1", "2026-12-29 22:32:14.22893", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: []
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583536.458756, length: 1.6166019439697266}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-29 22:32:17.249585", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &59 {slot: A, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &61 {slot: A, statement: *37, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *30
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - &62 [*39, 1]
          - &48 [*40, 2]
          - &49 [*41, 3]
          - &50 [*42, 4]
          - [*43, 0]
          - *44
          reached: 0
          exchanges: []
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583538.1254876, length: 1.088674783706665}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-29 22:32:19.058514", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: []
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583539.2437844, length: 2.913320302963257}
            changes:
            - table: *17
              row: ["11", "1", "1", "2026-12-29 22:32:20.025295", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *21
          - *45
          - *22
          - *23
          - *24
          - *46
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *47
          - *48
          - *49
          - *50
          - [*43, 1]
          - *44
          reached: 0
          exchanges: []
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583542.2114878, length: 1.069789171218872}
            changes:
            - table: *17
              row: ["12", "1", "1", "2026-12-29 22:32:23.126045", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: *3, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: B, statement: *2, preamble: *3, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &65 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &66 {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - &78 [*52, 1]
          - [*53, 2]
          - [*54, 3]
          - [*55, 4]
          - [*56, 0]
          - *57
          reached: 0
          exchanges: []
          endings: *58
          logs: {}
          state:
            clock: {start: 1798583543.3232691, length: 1.3490118980407715}
            changes:
            - table: *17
              row: ["13", "1", "2", "2026-12-29 22:32:24.409835", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &63 {order: [A, B], pauses: [*25]}
            fault: null
            steps:
            - *27
            - *59
            - *60
            - *28
            - *29
            - *30
            - *61
            - *38
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *62
            - &75 [&67 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &68 [&76 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &69 [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &70 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&71 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &72 [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &73 [&77 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: &74 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798583535.3964615, length: 1.0297565460205078}
              changes:
              - table: *17
                row: ["7", "1", "2", "2026-12-29 22:32:15.988305", null]
                count: 1
              - table: *17
                row: ["8", "1", "1", "2026-12-29 22:32:16.271398", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *63
            fault: null
            steps:
            - *21
            - *22
            - *64
            - *65
            - *66
            - *46
            - *23
            - *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *47
            - [*67, 2]
            - *68
            - *69
            - *70
            - [*71, 1]
            - *72
            - *73
            reached: 1
            exchanges: []
            endings: *74
            logs: {}
            state:
              clock: {start: 1798583544.7171156, length: 1.0102958679199219}
              changes:
              - table: *17
                row: ["14", "1", "2", "2026-12-29 22:32:25.58036", null]
                count: 1
              - table: *17
                row: ["15", "1", "1", "2026-12-29 22:32:25.490558", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *27
            - *59
            - *60
            - *61
            - *38
            - *28
            - *29
            - *30
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Waited: 5}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *62
            - *48
            - *49
            - *75
            - [*76, 5]
            - [*77, 4]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *74
            logs: {}
            state:
              clock: {start: 1798583545.80277, length: 0.9988248348236084}
              changes:
              - table: *17
                row: ["16", "1", "1", "2026-12-29 22:32:26.574875", null]
                count: 1
              - table: *17
                row: ["17", "1", "2", "2026-12-29 22:32:26.162876", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31]}
            fault: null
            steps:
            - *21
            - *64
            - *65
            - *22
            - *23
            - *24
            - *66
            - *46
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *78
            - [&82 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&83 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&84 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *74
            logs: {}
            state:
              clock: {start: 1798583546.8320293, length: 1.155130386352539}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-29 22:32:27.616337", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-29 22:32:27.829774", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12]}
            fault: null
            steps:
            - *27
            - *28
            - *29
            - *30
            - *59
            - *60
            - *61
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *79
            - *80
            - *81
            - [*82, 4]
            - [*83, 5]
            - [*84, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *74
            logs: {}
            state:
              clock: {start: 1798583548.020298, length: 0.9070055484771729}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-29 22:32:28.743722", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-29 22:32:28.824136", null]
                count: 1
              - *18
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *85
          events: *86
          trace: *87
          reached: 0
          exchanges: []
          endings: *88
          logs: {}
          state:
            clock: {start: 1798583556.7759776, length: 0.9586148262023926}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-29 22:32:37.641666", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: []
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583557.7722504, length: 1.8497214317321777}
            changes:
            - table: *17
              row: ["33", "1", "1", "2026-12-29 22:32:38.692923", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *89
          events: *90
          trace: *91
          reached: 0
          exchanges: []
          endings: *92
          logs: {}
          state:
            clock: {start: 1798583559.6438098, length: 1.0031073093414307}
            changes:
            - table: *17
              row: ["34", "1", "2", "2026-12-29 22:32:40.571193", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *93
          events: *94
          trace: *95
          reached: 0
          exchanges: []
          endings: *58
          logs: {}
          state:
            clock: {start: 1798583560.6878922, length: 1.875075340270996}
            changes:
            - table: *17
              row: ["35", "1", "2", "2026-12-29 22:32:41.55043", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 586979730, occurrence: 0}, [&98 {file: node/shop.js, line: 70, function: sell, is_package: false}, &96 {file: node/shop.js, line: 27, function: transaction, is_package: false}]], [{actor: A, label: 1062175547, occurrence: 0}, [{file: node/shop.js, line: 53, function: firstRow, is_package: false}, &97 {file: node/shop.js, line: 68, function: sell, is_package: false}, *96]]]
          naming_table: [[1062175547, *97], [586979730, *98]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 6, errors: []}}]}
  unchecked: []
  aborted: null
