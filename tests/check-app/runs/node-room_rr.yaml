Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &14 {slot: A, statement: &5 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["11", "15"]]]}, preamble: &1 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &52 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["11", "15", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &2 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["12", "16"]]]}, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &26
        - &38 [{id: &8 {actor: A, label: 3280776236, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: &17 {actor: A, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 3280776236, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &27 [&18 {slot: A, request: 'GET /room_rr?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /room_rr?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &28 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583705.4713774, length: 0.1285703182220459}
          changes: [{table: &12 {name: bookings, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: room, is_key: false, data_type: "", is_generated: false}, {name: first_day, is_key: false, data_type: "", is_generated: false}, {name: last_day, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["2", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13299, 19397, 19887, 22253, 34347, 35919, 37397, 38785, 39169, 40797, 41321, 41323, 41953, 42157, 42469, 42803, 43887, 44447, 45081, 45449, 45527, 46837]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &19 {slot: B, statement: *2, preamble: *1, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: &37 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["12", "16", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &63 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &64
        - &30 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&31 {id: &22 {actor: B, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&32 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&33 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &34 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &35 [&23 {slot: B, request: 'GET /room_rr?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /room_rr?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &36 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798583705.6092877, length: 0.0957038402557373}
          changes: [{table: *12, row: ["3", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &53
        - *14
        - *15
        - *16
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &55 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &56 [*18]
        endings: &57 {A: *11}
        logs: {}
        state:
          clock: {start: 1798583705.7199621, length: 0.07099795341491699}
          changes: [{table: *12, row: ["4", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &58
        - *19
        - *20
        - *21
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &60 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &61 [*23]
        endings: &62 {B: *11}
        logs: {}
        state:
          clock: {start: 1798583705.8053217, length: 0.07200884819030762}
          changes: [{table: *12, row: ["5", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *14
        - *15
        - *16
        - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798583705.8991241, length: 0.2218458652496338}
          changes: [{table: *12, row: ["6", "7", "11", "15", "1"], count: 1}]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - *16
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583706.3855543, length: 0.18848180770874023}
            changes: [{table: *12, row: ["9", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - *16
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583706.6005845, length: 0.11117362976074219}
            changes: [{table: *12, row: ["10", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - *16
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583706.7296815, length: 1.2835242748260498}
            changes: [{table: *12, row: ["11", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - *16
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583708.0227387, length: 0.11483383178710938}
            changes: [{table: *12, row: ["12", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *19
          - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - *21
          - *29
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
          trace:
          - *30
          - [*31, 2]
          - [*32, 3]
          - [*33, 1]
          - *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583708.1486034, length: 0.11777400970458984}
            changes: [{table: *12, row: ["13", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*17]}
            fault: null
            steps: &40
            - *14
            - *15
            - &45 {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *37, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *16
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &42
            - *38
            - [&48 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&49 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&50 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&51 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &43 [*18, *23]
            endings: &44 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798583706.169707, length: 0.19595932960510254}
              changes:
              - table: *12
                row: ["7", "7", "12", "16", "2"]
                count: 1
              - table: *12
                row: ["8", "7", "11", "15", "1"]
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
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583708.2962315, length: 0.16893601417541504}
              changes:
              - table: *12
                row: ["14", "7", "12", "16", "2"]
                count: 1
              - table: *12
                row: ["15", "7", "11", "15", "1"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9]}
            fault: null
            steps:
            - *14
            - *15
            - *16
            - *45
            - *46
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *38
            - *47
            - [*48, 3]
            - [*49, 4]
            - [*50, 5]
            - [*51, 2]
            reached: 1
            exchanges: *43
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583708.4950063, length: 0.11514949798583984}
              changes:
              - table: *12
                row: ["16", "7", "11", "15", "1"]
                count: 1
              - table: *12
                row: ["17", "7", "12", "16", "2"]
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
            plan: {order: [B, A], pauses: [*22]}
            fault: null
            steps:
            - *19
            - *20
            - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *52, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *21
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *30
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*23, *18]
            endings: *44
            logs: {}
            state:
              clock: {start: 1798583708.6386282, length: 0.09237551689147949}
              changes:
              - table: *12
                row: ["18", "7", "11", "15", "1"]
                count: 1
              - table: *12
                row: ["19", "7", "12", "16", "2"]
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
          plan: {order: [A], pauses: []}
          fault: null
          steps: *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *57
          logs: {}
          state:
            clock: {start: 1798583710.182408, length: 0.17150425910949707}
            changes: [{table: *12, row: ["26", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - *15
          - *16
          - {slot: B, statement: *2, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798583710.4118378, length: 0.2550663948059082}
            changes: [{table: *12, row: ["27", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *58
          events: *59
          trace: *60
          reached: 0
          exchanges: *61
          endings: *62
          logs: {}
          state:
            clock: {start: 1798583710.6980023, length: 0.10835409164428711}
            changes: [{table: *12, row: ["28", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *19
          - *20
          - *21
          - {slot: A, statement: *5, preamble: *1, session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *63
          trace: *64
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798583710.8478894, length: 0.29142045974731445}
            changes: [{table: *12, row: ["29", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
