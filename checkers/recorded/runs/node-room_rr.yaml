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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &15 {slot: A, statement: &5 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["11", "15"]]]}, preamble: &1 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: &44 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["11", "15", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &2 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["12", "16"]]]}, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &20
        - &25 [{id: &8 {actor: A, label: 3280776236, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &23 {actor: A, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 3280776236, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &21 [&27 {slot: A, request: 'GET /room_rr?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /room_rr?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &22 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744017.8520255, length: 0.24660992622375488}
          changes: [{table: &12 {name: bookings, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: room, is_key: false, data_type: "", is_generated: false}, {name: first_day, is_key: false, data_type: "", is_generated: false}, {name: last_day, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["2", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [18159, 22923, 23655, 24506, 34353, 34793, 34861, 35177, 35335, 35969, 36931, 37045, 37199, 38505, 38965, 39259, 39939, 40159, 41679, 43591, 43879, 44251]
          delay_queues: []
          has_unread_keys: false
      - plan: &48 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &42 {slot: B, statement: *2, preamble: *1, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &24 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["12", "16", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &50
        - &47 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &26 {actor: B, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &51 [&28 {slot: B, request: 'GET /room_rr?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /room_rr?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &52 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798744018.1534882, length: 0.30994296073913574}
          changes: [{table: *12, row: ["3", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - *15
        - *16
        - *17
        - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1798744018.4890263, length: 0.20428895950317383}
          changes: [{table: *12, row: ["4", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *14
          fault: null
          steps:
          - *15
          - *16
          - *17
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744019.452707, length: 0.11725425720214844}
            changes: [{table: *12, row: ["7", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps: &30
            - *15
            - *16
            - &35 {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *17
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &32
            - *25
            - [&38 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&39 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&40 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&41 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &33 [*27, *28]
            endings: &34 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798744018.749837, length: 0.27951717376708984}
              changes:
              - table: *12
                row: ["5", "7", "12", "16", "2"]
                count: 1
              - table: *12
                row: ["6", "7", "11", "15", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744019.5848382, length: 0.08828139305114746}
              changes:
              - table: *12
                row: ["8", "7", "12", "16", "2"]
                count: 1
              - table: *12
                row: ["9", "7", "11", "15", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744019.6816247, length: 0.10184359550476074}
              changes:
              - table: *12
                row: ["10", "7", "12", "16", "2"]
                count: 1
              - table: *12
                row: ["11", "7", "11", "15", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *15
            - *16
            - *17
            - *35
            - *36
            - *18
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *25
            - *37
            - [*38, 3]
            - [*39, 4]
            - [*40, 5]
            - [*41, 2]
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744019.8243258, length: 0.15256595611572266}
              changes:
              - table: *12
                row: ["12", "7", "11", "15", "1"]
                count: 1
              - table: *12
                row: ["13", "7", "12", "16", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *47
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*28, *27]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798744020.01256, length: 0.13596534729003906}
              changes:
              - table: *12
                row: ["14", "7", "11", "15", "1"]
                count: 1
              - table: *12
                row: ["15", "7", "12", "16", "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *48
          fault: null
          steps:
          - *42
          - *43
          - *46
          - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *45
          events: *49
          trace: *50
          reached: 0
          exchanges: *51
          endings: *52
          logs: {}
          state:
            clock: {start: 1798744025.6821036, length: 0.36325550079345703}
            changes: [{table: *12, row: ["24", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
