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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &26 {slot: A, statement: &1 {Sql: [[SELECT pg_advisory_xact_lock(1), []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &4 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &22
        - &32 [{id: &12 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &13 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &45 [{id: &25 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &23 [&35 {slot: A, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /old_snapshot, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &24 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793475.6265721, length: 0.14143800735473633}
          changes: [{table: &17 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [16334, 23698, 24018, 27552, 35051, 35563, 36123, 36375, 37507, 40017, 41175, 41841, 42637, 43063, 43809, 44053, 44283, 44579, 44745, 45175, 45641, 46009]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &51 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &57 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &34 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: [&36 {slot: B, request: POST /old_snapshot, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /old_snapshot, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798793475.7885952, length: 0.18804168701171875}
          changes: [{table: *17, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793475.99176, length: 0.17074179649353027}
          changes: [{table: *17, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *24
          logs: {}
          state:
            clock: {start: 1798793477.0163667, length: 0.21358633041381836}
            changes: [{table: *17, row: ["7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps: &38
            - *26
            - *27
            - *28
            - *29
            - *30
            - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: &39 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &40
            - *32
            - *33
            - [&46 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&47 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &48 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - &49 [{id: *34, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - &50 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &41 [*35, *36]
            endings: &42 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798793476.2368171, length: 0.3679647445678711}
              changes: [{table: *17, row: ["5", "1"], count: 1}, {table: *17, row: ["6", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798793477.2598345, length: 0.16102910041809082}
              changes: [{table: *17, row: ["8", "1"], count: 1}, {table: *17, row: ["9", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798793477.441865, length: 0.33676910400390625}
              changes: [{table: *17, row: ["10", "1"], count: 1}, {table: *17, row: ["11", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *30
            - *29
            - *43
            - *44
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *33
            - *45
            - [*46, 4]
            - [*47, 3]
            - *48
            - *49
            - *50
            reached: 1
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798793478.6677406, length: 0.4050869941711426}
              changes: [{table: *17, row: ["14", "1"], count: 1}, {table: *17, row: ["15", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *51
            - *52
            - *53
            - *54
            - *55
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *57
            - *58
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*36, *35]
            endings: *42
            logs: {}
            state:
              clock: {start: 1798793479.880066, length: 0.4088013172149658}
              changes: [{table: *17, row: ["18", "1"], count: 1}, {table: *17, row: ["19", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [*12, &59 [{file: rows.py, line: 50, function: transaction, is_package: false}, &60 {file: rows.py, line: 220, function: old_snapshot, is_package: false}]]
          - [*9, *59]
          - [*10, [&62 {file: rows.py, line: 200, function: limit, is_package: false}, {file: rows.py, line: 221, function: old_snapshot, is_package: false}]]
          naming_table: [&61 [1235878123, *60], *61, [501851298, *62]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
