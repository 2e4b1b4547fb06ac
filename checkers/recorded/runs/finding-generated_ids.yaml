Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[deliver, deliver], false]
    progress: &46 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &24 {slot: A, statement: &2 {Sql: [[SELECT state FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [state], first: ["'paid'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1, ["'shipped'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO outbox DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [state], first: ["'shipped'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &20 [&27 [{id: &10 {actor: A, label: 3645718315, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &39 [{id: &23 {actor: A, label: 1347880846, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &30 {actor: A, label: 2710565376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &47 [{id: &9 {actor: B, label: 3645718315, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&31 {slot: A, request: POST /deliver, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /deliver, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &22 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745396.1281564, length: 0.3867604732513428}
          changes:
          - {table: &13 {name: outbox, columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: sent_by, is_key: false, data_type: "", is_generated: false}], quoted: public.outbox, is_view: false}, row: ["2", null], count: 1}
          - &14
            table: &4
              name: posts
              columns: [*3, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.posts
              is_view: false
            row: ["1", paid, "1"]
            count: -1
          - &15
            table: *4
            row: ["1", shipped, "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [14757, 15563, 19190, 27809, 34053, 34701, 35519, 36141, 37317, 37417, 38083, 38607, 38907, 39549, 40373, 40765, 41425, 42005, 42297, 43757, 45371, 46297]
          delay_queues: []
          has_unread_keys: false
      - plan: &48 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &49 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&54 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], &55 [{id: &28 {actor: B, label: 1347880846, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &29 {actor: B, label: 2710565376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &56 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&32 {slot: B, request: POST /deliver, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &86 {slot: A, request: POST /deliver, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &57 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798745396.5899632, length: 0.38715267181396484}
          changes:
          - {table: *13, row: ["3", null], count: 1}
          - *14
          - *15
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
          clock: {start: 1798745391.6626925, length: 0.3480374813079834}
          changes:
          - {table: *13, row: ["1", null], count: 1}
          - *14
          - *15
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798745397.5279226, length: 0.38551902770996094}
            changes:
            - {table: *13, row: ["6", null], count: 1}
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps: &34
            - *24
            - *25
            - &64 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: &35 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &36
            - *27
            - &66 [&40 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &67 [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &69 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &91 [&41 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &37 [*31, *32]
            endings: &38 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798745397.0897446, length: 0.3142845630645752}
              changes:
              - {table: *13, row: ["4", null], count: 1}
              - {table: *13, row: ["5", null], count: 1}
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745398.030596, length: 0.30735182762145996}
              changes:
              - {table: *13, row: ["7", null], count: 1}
              - {table: *13, row: ["8", null], count: 1}
              - *14
              - *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps: *34
            events: *35
            trace: *36
            reached: 1
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745398.407487, length: 0.4370543956756592}
              changes:
              - {table: *13, row: ["10", null], count: 1}
              - {table: *13, row: ["9", null], count: 1}
              - *14
              - *15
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
      - &76 {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps: *18
            events: &77 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*27, *39, &78 [*40, 3], [*41, 2]]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745398.963514, length: 0.3737611770629883}
              changes:
              - {table: *13, row: ["11", null], count: 1}
              - *14
              - *15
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
    follow_ups:
    - &102
      - race
      - 1
      - window_end: UPDATE posts SET state = 'shipped' WHERE id = 1
        sources:
          was_tried: true
          traces:
          - [*10, [&80 {file: server.py, line: 44, function: one, is_package: false}, &44 {file: server.py, line: 183, function: close_order, is_package: false}, &42 {file: server.py, line: 190, function: deliver, is_package: false}, &43 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*23, [&45 {file: server.py, line: 185, function: close_order, is_package: false}, *42, *43]]
          naming_table: &82 [[3645718315, *44], [1347880846, *45]]
        fix: Untried
  - operations: [[cancel, cancel], false]
    progress: *46
    background_tables: []
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: &60
        - *24
        - &63 {slot: A, statement: &50 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1, ["'cancelled'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: A, statement: &51 {Sql: [[INSERT INTO retry_log DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &52 {Rows: {columns: [state], first: ["'cancelled'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *19
        trace: &61 [*27, *39, [{id: &70 {actor: A, label: 2513733918, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *47]
        reached: 0
        exchanges: &62 [&71 {slot: A, request: POST /cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &83 {slot: B, request: POST /cancel, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798745405.1309545, length: 0.22658348083496094}
          changes:
          - &58
            table: *4
            row: ["1", cancelled, "1"]
            count: 1
          - *14
          - {table: &59 {name: retry_log, columns: [*3], quoted: public.retry_log, is_view: false}, row: ["2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *48
        fault: null
        steps: &84
        - *49
        - &95 {slot: B, statement: *50, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &96 {slot: B, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *53
        trace: &85 [*54, *55, [{id: &68 {actor: B, label: 2513733918, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *56]
        reached: 0
        exchanges: [&72 {slot: B, request: POST /cancel, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /cancel, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *57
        logs: {}
        state:
          clock: {start: 1798745405.387218, length: 0.2693006992340088}
          changes:
          - *58
          - *14
          - {table: *59, row: ["3"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *60
        events: *19
        trace: *61
        reached: 0
        exchanges: *62
        endings: *22
        logs: {}
        state:
          clock: {start: 1798745400.5207565, length: 0.5203468799591064}
          changes:
          - *58
          - *14
          - {table: *59, row: ["1"], count: 1}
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
          plan: *17
          fault: null
          steps: *60
          events: *19
          trace: *61
          reached: 0
          exchanges: *62
          endings: *22
          logs: {}
          state:
            clock: {start: 1798745406.272422, length: 0.5172665119171143}
            changes:
            - *58
            - *14
            - {table: *59, row: ["6"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *33
            fault: null
            steps: &73
            - *24
            - *63
            - *64
            - &88 {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            events: *35
            trace: &74
            - *27
            - *66
            - *67
            - &90 [{id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *69
            - [&79 {id: *70, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &75 [*71, *72]
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745405.783205, length: 0.4139730930328369}
              changes:
              - *58
              - *14
              - {table: *59, row: ["4"], count: 1}
              - {table: *59, row: ["5"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *73
            events: *35
            trace: *74
            reached: 1
            exchanges: *75
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745406.887744, length: 0.5009727478027344}
              changes:
              - *58
              - *14
              - {table: *59, row: ["7"], count: 1}
              - {table: *59, row: ["8"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps: *73
            events: *35
            trace: *74
            reached: 1
            exchanges: *75
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745407.4760706, length: 0.5362508296966553}
              changes:
              - *58
              - *14
              - {table: *59, row: ["10"], count: 1}
              - {table: *59, row: ["9"], count: 1}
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
      - *76
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*70], swaps_workers: false}
            fault: null
            steps: *60
            events: *77
            trace: [*27, *39, *78, [*79, 2]]
            reached: 1
            exchanges: *62
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745408.151794, length: 0.45230746269226074}
              changes:
              - *58
              - *14
              - {table: *59, row: ["11"], count: 1}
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
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE posts SET state = 'cancelled' WHERE id = 1
        sources:
          was_tried: true
          traces:
          - [*10, &103 [*80, *44, &81 {file: server.py, line: 194, function: cancel, is_package: false}, *43]]
          - [*23, &104 [*45, *81, *43]]
          naming_table: *82
        fix: Untried
  - operations: [[deliver, cancel], false]
    progress: *46
    background_tables: []
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: &87 [*31, *83]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798745409.8079832, length: 0.5568687915802002}
          changes:
          - {table: *13, row: ["102", null], count: 1}
          - *14
          - *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *48
        fault: null
        steps: *84
        events: *53
        trace: *85
        reached: 0
        exchanges: [*72, *86]
        endings: *57
        logs: {}
        state:
          clock: {start: 1798745410.4398203, length: 0.560828447341919}
          changes:
          - *58
          - *14
          - {table: *59, row: ["14"], count: 1}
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
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *87
          endings: *22
          logs: {}
          state:
            clock: {start: 1798745411.691966, length: 0.5861175060272217}
            changes:
            - {table: *13, row: ["104", null], count: 1}
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *33
            fault: null
            steps: &92
            - *24
            - *25
            - *64
            - *88
            - *89
            - *26
            events: *35
            trace: &93
            - *27
            - *66
            - *67
            - *90
            - *69
            - *91
            reached: 1
            exchanges: &94 [*31, *72]
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745411.1440685, length: 0.46350860595703125}
              changes:
              - {table: *13, row: ["103", null], count: 1}
              - *14
              - *15
              - {table: *59, row: ["15"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps: *92
            events: *35
            trace: *93
            reached: 1
            exchanges: *94
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745412.3715124, length: 0.5733356475830078}
              changes:
              - {table: *13, row: ["105", null], count: 1}
              - *14
              - *15
              - {table: *59, row: ["16"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *33
            fault: null
            steps: *92
            events: *35
            trace: *93
            reached: 1
            exchanges: *94
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745413.0476546, length: 0.9423446655273438}
              changes:
              - {table: *13, row: ["106", null], count: 1}
              - *14
              - *15
              - {table: *59, row: ["17"], count: 1}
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
      - *76
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *87
          endings: *22
          logs: {}
          state:
            clock: {start: 1798745414.9621518, length: 0.6586291790008545}
            changes:
            - {table: *13, row: ["108", null], count: 1}
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &97 {order: [B, A], pauses: [*28], swaps_workers: false}
            fault: null
            steps: &98
            - *49
            - *95
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *96
            events: &99 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace: &100
            - *54
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *68, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &101 [*72, *31]
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745414.208654, length: 0.6141347885131836}
              changes:
              - {table: *13, row: ["107", null], count: 1}
              - *58
              - *14
              - {table: *59, row: ["18"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745415.7680838, length: 0.5003483295440674}
              changes:
              - {table: *13, row: ["109", null], count: 1}
              - *58
              - *14
              - {table: *59, row: ["19"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          - plan: *97
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *101
            endings: *38
            logs: {}
            state:
              clock: {start: 1798745416.3673518, length: 0.7618930339813232}
              changes:
              - {table: *13, row: ["110", null], count: 1}
              - *58
              - *14
              - {table: *59, row: ["20"], count: 1}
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
      - {Window: [[race, 2], {opener: *9, unaffected: []}]}
    follow_ups:
    - *102
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*9, *103]
          - [*28, *104]
          naming_table: *82
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
