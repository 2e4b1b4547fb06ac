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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: A, statement: &1 {Sql: [[SELECT pg_advisory_xact_lock(7), []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &7 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["11", "15"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &31 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["11", "15", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["12", "16"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &26
        - &43 [&34 {id: &11 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [&35 {id: &12 {actor: A, label: 3280776236, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &71 [&36 {id: &59 {actor: A, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: &8 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &39 [{id: &9 {actor: B, label: 3280776236, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &40 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &27 [&42 {slot: A, request: 'GET /room_rr_advisory?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &41 {slot: B, request: 'GET /room_rr_advisory?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744017.6321838, length: 0.05964994430541992}
          changes: [{table: &16 {name: bookings, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: room, is_key: false, data_type: "", is_generated: false}, {name: first_day, is_key: false, data_type: "", is_generated: false}, {name: last_day, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["2", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [16842, 17974, 18570, 21125, 34287, 34343, 34497, 34727, 35011, 35295, 37755, 38181, 39527, 40599, 40689, 40907, 41001, 42653, 43761, 44817, 45059, 45303]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &29 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: &60 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["12", "16", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &50 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [&51 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&52 {id: &61 {actor: B, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&53 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&54 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &55 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &56 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &57 [&62 {slot: B, request: 'GET /room_rr_advisory?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /room_rr_advisory?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &58 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798744017.7003422, length: 0.06326127052307129}
          changes: [{table: *16, row: ["3", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps:
        - *19
        - *20
        - *21
        - *22
        - *23
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798744017.7709348, length: 0.08773016929626465}
          changes: [{table: *16, row: ["4", "7", "11", "15", "1"], count: 1}]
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
          steps:
          - *19
          - *20
          - *21
          - *22
          - *23
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744018.8575468, length: 0.26740026473999023}
            changes: [{table: *16, row: ["7", "7", "11", "15", "1"], count: 1}]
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
          - *29
          - *30
          - &77 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &78 {slot: A, statement: *31, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - [*34, 1]
          - [*35, 2]
          - &45 [*36, 3]
          - &46 [*37, 4]
          - [*38, 0]
          - *39
          - *40
          reached: 0
          exchanges: [*41, *42]
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744019.1591668, length: 0.11679601669311523}
            changes: [{table: *16, row: ["8", "7", "11", "15", "1"], count: 1}]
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
          - *19
          - *20
          - *21
          - *22
          - *23
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744019.3020945, length: 1.2315070629119873}
            changes: [{table: *16, row: ["9", "7", "11", "15", "1"], count: 1}]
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
          - *19
          - *20
          - *23
          - *21
          - *22
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - *43
          - *44
          - *45
          - *46
          - [*38, 2]
          - *39
          - *40
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798744020.5471518, length: 0.09523653984069824}
            changes: [{table: *16, row: ["10", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps:
          - *29
          - *30
          - *48
          - *49
          - *33
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace:
          - *50
          - [*51, 2]
          - [*52, 3]
          - [*53, 4]
          - [*54, 1]
          - *55
          - *56
          reached: 0
          exchanges: *57
          endings: *58
          logs: {}
          state:
            clock: {start: 1798744020.6563268, length: 0.08475208282470703}
            changes: [{table: *16, row: ["11", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &63 {order: [A, B], pauses: [*59], swaps_workers: false}
            fault: null
            steps: &64
            - *19
            - *20
            - *21
            - *23
            - *22
            - &69 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: *60, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: &65 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &66
            - *43
            - *44
            - [&72 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&73 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &74 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - &75 [{id: *61, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - &76 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &67 [*42, *62]
            endings: &68 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798744017.9123464, length: 0.25565218925476074}
              changes:
              - table: *16
                row: ["5", "7", "11", "15", "1"]
                count: 1
              - table: *16
                row: ["6", "7", "12", "16", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *63
            fault: null
            steps: *64
            events: *65
            trace: *66
            reached: 1
            exchanges: *67
            endings: *68
            logs: {}
            state:
              clock: {start: 1798744020.7675629, length: 0.34363269805908203}
              changes:
              - table: *16
                row: ["12", "7", "11", "15", "1"]
                count: 1
              - table: *16
                row: ["13", "7", "12", "16", "2"]
                count: 1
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
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *20
            - *21
            - *22
            - *23
            - *69
            - *70
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *43
            - *44
            - *71
            - [*72, 4]
            - [*73, 3]
            - *74
            - *75
            - *76
            reached: 1
            exchanges: *67
            endings: *68
            logs: {}
            state:
              clock: {start: 1798744021.8820288, length: 0.482593297958374}
              changes:
              - table: *16
                row: ["16", "7", "11", "15", "1"]
                count: 1
              - table: *16
                row: ["17", "7", "12", "16", "2"]
                count: 1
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*61], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *48
            - *49
            - *30
            - *33
            - *77
            - *78
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *50
            - *79
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*62, *42]
            endings: *68
            logs: {}
            state:
              clock: {start: 1798744022.931653, length: 0.40761733055114746}
              changes:
              - table: *16
                row: ["20", "7", "12", "16", "2"]
                count: 1
              - table: *16
                row: ["21", "7", "11", "15", "1"]
                count: 1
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
          count: 3
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
