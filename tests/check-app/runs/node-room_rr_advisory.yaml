Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &18 {slot: A, statement: &1 {Sql: [[SELECT pg_advisory_xact_lock(7), []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &7 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["11", "15"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &43 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["11", "15", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [[SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2, ["12", "16"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &33
        - &36 [&44 {id: &11 {actor: A, label: 1235878123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [&45 {id: &12 {actor: A, label: 3280776236, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [&38 {id: &22 {actor: A, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&39 {id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&40 {id: &8 {actor: B, label: 1235878123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &41 [{id: &9 {actor: B, label: 3280776236, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &42 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &34 [&23 {slot: A, request: 'GET /room_rr_advisory?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /room_rr_advisory?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &35 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583705.0405755, length: 0.17908215522766113}
          changes: [{table: &16 {name: bookings, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: room, is_key: false, data_type: "", is_generated: false}, {name: first_day, is_key: false, data_type: "", is_generated: false}, {name: last_day, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.bookings, is_view: false}, row: ["2", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12432, 13544, 24183, 29042, 34045, 35011, 35087, 36351, 37119, 38939, 39441, 39621, 39881, 39933, 40417, 41607, 41827, 42123, 43695, 43821, 45251, 46477]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &24 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &59 {Sql: [['INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', ["12", "16", "2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &50 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &74 [&51 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&52 {id: &28 {actor: B, label: 712301821, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&53 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&54 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &55 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &56 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &57 [&29 {slot: B, request: 'GET /room_rr_advisory?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /room_rr_advisory?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &58 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798583705.2452703, length: 0.2510371208190918}
          changes: [{table: *16, row: ["3", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *18
        - *19
        - *20
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*23]
        endings: {A: *15}
        logs: {}
        state:
          clock: {start: 1798583705.5195446, length: 0.04822134971618652}
          changes: [{table: *16, row: ["4", "7", "11", "15", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *24
        - *25
        - *26
        - *27
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*29]
        endings: {B: *15}
        logs: {}
        state:
          clock: {start: 1798583705.5836587, length: 0.07302141189575195}
          changes: [{table: *16, row: ["5", "7", "12", "16", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *18
        - *19
        - *20
        - *21
        - *30
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *31
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798583705.667503, length: 0.09733700752258301}
          changes: [{table: *16, row: ["6", "7", "11", "15", "1"], count: 1}]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - *19
          - *20
          - *21
          - *30
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798583706.0427437, length: 0.1660158634185791}
            changes: [{table: *16, row: ["9", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - *19
          - *30
          - *20
          - *21
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - *36
          - *37
          - &46 [*38, 3]
          - &47 [*39, 4]
          - [*40, 2]
          - *41
          - *42
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798583706.2455385, length: 0.1757826805114746}
            changes: [{table: *16, row: ["10", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *18
          - *19
          - *20
          - *21
          - *30
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798583706.439466, length: 1.3681998252868652}
            changes: [{table: *16, row: ["11", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - [*44, 1]
          - [*45, 2]
          - *46
          - *47
          - [*40, 0]
          - *41
          - *42
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798583707.8254318, length: 0.14447379112243652}
            changes: [{table: *16, row: ["12", "7", "11", "15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *24
          - *48
          - *25
          - *26
          - *27
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *49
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
            clock: {start: 1798583707.995131, length: 0.16812801361083984}
            changes: [{table: *16, row: ["13", "7", "12", "16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &60 {order: [A, B], pauses: [*22]}
            fault: null
            steps: &61
            - *18
            - *19
            - *20
            - *30
            - *21
            - &66 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            events: &62 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &63
            - *36
            - *37
            - [&69 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&70 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &71 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - &72 [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - &73 [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &64 [*23, *29]
            endings: &65 {A: *15, B: *15}
            logs: {}
            state:
              clock: {start: 1798583705.7813017, length: 0.24443411827087402}
              changes:
              - table: *16
                row: ["7", "7", "11", "15", "1"]
                count: 1
              - table: *16
                row: ["8", "7", "12", "16", "2"]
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
          - plan: *60
            fault: null
            steps: *61
            events: *62
            trace: *63
            reached: 1
            exchanges: *64
            endings: *65
            logs: {}
            state:
              clock: {start: 1798583708.193753, length: 0.19380760192871094}
              changes:
              - table: *16
                row: ["14", "7", "11", "15", "1"]
                count: 1
              - table: *16
                row: ["15", "7", "12", "16", "2"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13]}
            fault: null
            steps:
            - *18
            - *19
            - *20
            - *21
            - *30
            - *66
            - *67
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *36
            - *37
            - *68
            - [*69, 4]
            - [*70, 3]
            - *71
            - *72
            - *73
            reached: 1
            exchanges: *64
            endings: *65
            logs: {}
            state:
              clock: {start: 1798583708.4058712, length: 0.1376333236694336}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*28]}
            fault: null
            steps:
            - *24
            - *25
            - *26
            - *48
            - *27
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *50
            - *74
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*29, *23]
            endings: *65
            logs: {}
            state:
              clock: {start: 1798583708.5637643, length: 0.16484355926513672}
              changes:
              - table: *16
                row: ["18", "7", "12", "16", "2"]
                count: 1
              - table: *16
                row: ["19", "7", "11", "15", "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
