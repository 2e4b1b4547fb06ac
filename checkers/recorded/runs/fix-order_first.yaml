Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &42 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &20 [&44 [{id: &10 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &45 [{id: &52 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &41 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &9 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&62 {slot: A, request: POST /order_first, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &72 {slot: B, request: POST /order_first, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &22 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793293.8798487, length: 0.3902781009674072}
          changes:
          - &13
            table: &3
              name: items
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - &14
            table: *3
            row: ["1", "1", null]
            count: -1
          - {table: &15 {name: orders, columns: [*4, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [18508, 21635, 23463, 26943, 32919, 33917, 34345, 34367, 35199, 35841, 36439, 37433, 38443, 40603, 41095, 41227, 41723, 41777, 42021, 42211, 44137, 46119]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &26 [&70 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &71 [{id: &32 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &33 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [&34 {slot: B, request: POST /order_first, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &46 {slot: A, request: POST /order_first, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &28 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798793294.3554063, length: 0.3369932174682617}
          changes:
          - *13
          - *14
          - {table: *15, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1798793294.7502272, length: 0.24988722801208496}
          changes:
          - *13
          - *14
          - {table: *15, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798793295.6440048, length: 0.3603804111480713}
            changes:
            - *13
            - *14
            - {table: *15, row: ["7", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &35 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &36
          - *29
          - *30
          - *31
          events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &38 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &39 [*34]
          endings: &40 {B: *12}
          logs: {}
          state:
            clock: {start: 1798793296.1159682, length: 0.20020127296447754}
            changes:
            - *13
            - *14
            - {table: *15, row: ["8", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798793296.4369938, length: 0.2239682674407959}
            changes:
            - *13
            - *14
            - {table: *15, row: ["9", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798793296.789, length: 0.34110546112060547}
            changes:
            - *13
            - *14
            - {table: *15, row: ["10", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps: &48
            - *42
            - *43
            - &56 {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &69 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &55 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &49 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &50
            - *44
            - *45
            - [&57 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&58 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&59 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&60 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &51 [*46, *34]
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793295.1001008, length: 0.4421045780181885}
              changes:
              - *13
              - *14
              - {table: *15, row: ["5", "1"], count: 1}
              - {table: *15, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793297.2110977, length: 0.38556957244873047}
              changes:
              - *13
              - *14
              - {table: *15, row: ["11", "1"], count: 1}
              - {table: *15, row: ["12", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - *53
            - *54
            - *55
            - *56
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *44
            - [*57, 2]
            - [*58, 3]
            - [*59, 4]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*60, 5]
            reached: 1
            exchanges: *51
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793297.9979413, length: 0.3542745113372803}
              changes:
              - *13
              - *14
              - {table: *15, row: ["15", "1"], count: 1}
              - {table: *15, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &63 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &64
          - *42
          - *43
          - *61
          events: &65 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &66 [[{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *52, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &67 [*62]
          endings: &68 {A: *12}
          logs: {}
          state:
            clock: {start: 1798793298.8440135, length: 0.17828154563903809}
            changes:
            - *13
            - *14
            - {table: *15, row: ["19", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *63
          fault: null
          steps: *64
          events: *65
          trace: *66
          reached: 0
          exchanges: *67
          endings: *68
          logs: {}
          state:
            clock: {start: 1798793299.1131644, length: 0.17180466651916504}
            changes:
            - *13
            - *14
            - {table: *15, row: ["20", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *69, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *70
            - *71
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*72, *62]
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793298.4566178, length: 0.3195302486419678}
              changes:
              - *13
              - *14
              - {table: *15, row: ["17", "1"], count: 1}
              - {table: *15, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - leftover
      - 1
      - window_end: UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0
        sources:
          was_tried: true
          traces:
          - [*10, [&74 {file: rows.py, line: 81, function: stock, is_package: false}, &73 {file: rows.py, line: 142, function: order_first, is_package: false}]]
          - [*52, [&75 {file: rows.py, line: 89, function: order, is_package: false}, *73]]
          - [*41, [&76 {file: rows.py, line: 85, function: take, is_package: false}, *73]]
          naming_table: [[3463327077, *74], [1768049474, *75], [1768049474, *73], [1729283829, *76]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
