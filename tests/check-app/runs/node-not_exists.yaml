Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, orders, products, redemptions], indirect: [], routines: [], committing: [], compound: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &19
        - &13 {slot: A, statement: &3 {Sql: [["INSERT INTO redemptions (code, buyer) SELECT 'X', $1\n       WHERE NOT EXISTS (SELECT 1 FROM redemptions WHERE code = 'X')", ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [["INSERT INTO redemptions (code, buyer) SELECT 'X', $1\n       WHERE NOT EXISTS (SELECT 1 FROM redemptions WHERE code = 'X')", ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&33 [{id: &7 {actor: A, label: 2366420634, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 2366420634, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&15 {slot: A, request: 'GET /not_exists?buyer=1', status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: 'GET /not_exists?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &23 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583688.335772, length: 0.27025580406188965}
          changes: [{table: &11 {name: redemptions, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: code, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.redemptions, is_view: false}, row: ["2", X, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [13273, 18715, 19060, 25506, 32847, 32851, 33221, 33421, 34603, 35199, 36189, 36267, 37491, 37727, 39975, 42133, 42547, 42899, 43905, 44389, 45055, 46195]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &50
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &52 [&26 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&27 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&28 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], &29 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &30 [&18 {slot: B, request: 'GET /not_exists?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /not_exists?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &31 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798583688.6578815, length: 0.47330427169799805}
          changes: [{table: *11, row: ["3", X, "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps: &40
        - *13
        - *14
        events: &41 [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: &42 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &43 [*15]
        endings: &44 {A: *10}
        logs: {}
        state:
          clock: {start: 1798583689.1574526, length: 0.13998627662658691}
          changes: [{table: *11, row: ["4", X, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps: &45
        - *16
        - *17
        events: &46 [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: &47 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &48 [*18]
        endings: &49 {B: *10}
        logs: {}
        state:
          clock: {start: 1798583689.322497, length: 0.1570148468017578}
          changes: [{table: *11, row: ["5", X, "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798583689.508367, length: 0.15613794326782227}
          changes: [{table: *11, row: ["6", X, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583689.920208, length: 0.19264674186706543}
            changes: [{table: *11, row: ["9", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583690.1322, length: 0.1067662239074707}
            changes: [{table: *11, row: ["10", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583690.2541254, length: 1.2854557037353516}
            changes: [{table: *11, row: ["11", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583691.5977354, length: 0.2102491855621338}
            changes: [{table: *11, row: ["12", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - *24
          - *17
          - *25
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*26, [*27, 2], [*28, 1], *29]
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583691.8339114, length: 0.19717955589294434}
            changes: [{table: *11, row: ["13", X, "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*8]}
            fault: null
            steps: &35
            - *13
            - *14
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &37 [*33, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &38 [*15, *18]
            endings: &39 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798583689.694301, length: 0.20470738410949707}
              changes:
              - table: *11
                row: ["7", X, "1"]
                count: 1
              - table: *11
                row: ["8", X, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583692.0608945, length: 0.33676671981811523}
              changes:
              - table: *11
                row: ["14", X, "1"]
                count: 1
              - table: *11
                row: ["15", X, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6]}
            fault: null
            steps:
            - *16
            - *17
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*26, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*18, *15]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798583692.446692, length: 0.31176066398620605}
              changes:
              - table: *11
                row: ["16", X, "2"]
                count: 1
              - table: *11
                row: ["17", X, "1"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798583693.2312334, length: 0.13219165802001953}
            changes: [{table: *11, row: ["19", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583693.4185665, length: 0.3224332332611084}
            changes: [{table: *11, row: ["20", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps: *45
          events: *46
          trace: *47
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798583693.7930386, length: 0.15041804313659668}
            changes: [{table: *11, row: ["21", X, "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *50
          events: *51
          trace: *52
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798583693.9806378, length: 0.3130459785461426}
            changes: [{table: *11, row: ["22", X, "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  aborted: null
