Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, orders, products, redemptions]
    indirect: [buy]
    routines: [buy]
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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &23 {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [ok], first: ["'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [ok], first: ["'f'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &20 [&27 [{id: &9 {actor: A, label: 2389622005, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&28 {id: &10 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&29 {id: &7 {actor: B, label: 2389622005, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &30 [{id: &8 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&37 {slot: A, request: 'GET /procedure?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /procedure?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &22 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744051.5097444, length: 0.16822195053100586}
          changes:
          - table: &13
              name: orders
              columns: [&1 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &2 {name: created_at, is_key: false, data_type: "", is_generated: false}, &3 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:07:31.597317", null]
            count: 1
          - &14
            table: &4
              name: products
              columns: [*1, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *2, *3]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &15
            table: *4
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [16196, 19654, 22020, 24845, 32997, 33077, 33187, 34069, 34165, 34835, 35353, 36599, 37971, 39071, 39541, 42073, 42301, 42539, 44007, 44227, 44865, 44975]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - &46 {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &34 [&49 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &35 [&38 {slot: B, request: 'GET /procedure?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /procedure?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &36 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798744051.7132485, length: 0.1797337532043457}
          changes:
          - table: *13
            row: ["3", "1", "2", "2026-12-31 19:07:31.769906", null]
            count: 1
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
          clock: {start: 1798744051.923181, length: 0.24168157577514648}
          changes:
          - table: *13
            row: ["4", "1", "1", "2026-12-31 19:07:31.983945", null]
            count: 1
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
            clock: {start: 1798744052.9595842, length: 0.19792771339416504}
            changes:
            - table: *13
              row: ["7", "1", "1", "2026-12-31 19:07:33.047212", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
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
            clock: {start: 1798744053.1960514, length: 0.10981130599975586}
            changes:
            - table: *13
              row: ["8", "1", "1", "2026-12-31 19:07:33.249818", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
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
            clock: {start: 1798744053.3711874, length: 1.3227009773254395}
            changes:
            - table: *13
              row: ["9", "1", "1", "2026-12-31 19:07:33.457289", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*27, [*28, 2], [*29, 1], *30]
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798744054.7252004, length: 0.15948486328125}
            changes:
            - table: *13
              row: ["10", "1", "1", "2026-12-31 19:07:34.816443", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798744054.9371157, length: 0.19832444190979004}
            changes:
            - table: *13
              row: ["11", "1", "2", "2026-12-31 19:07:35.031303", null]
              count: 1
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
            plan: &39 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: &40
            - *23
            - *25
            - {slot: B, statement: {Sql: [[SELECT buy(2) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: &41 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: &42 [*27, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: &43 [*37, *38]
            endings: &44 {A: *12, B: *12}
            logs: {}
            state:
              clock: {start: 1798744052.234162, length: 0.13182282447814941}
              changes:
              - table: *13
                row: ["5", "1", "1", "2026-12-31 19:07:32.280332", null]
                count: 1
              - table: *13
                row: ["6", "1", "2", "2026-12-31 19:07:32.317933", null]
                count: 1
              - &45
                table: *4
                row: ["1", "-1", "0", null, null]
                count: 1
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
              clock: {start: 1798744055.1677837, length: 0.27687549591064453}
              changes:
              - table: *13
                row: ["12", "1", "1", "2026-12-31 19:07:35.236259", null]
                count: 1
              - table: *13
                row: ["13", "1", "2", "2026-12-31 19:07:35.353121", null]
                count: 1
              - *45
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
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - {slot: A, statement: {Sql: [[SELECT buy(1) AS ok, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*49, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: [*38, *37]
            endings: *44
            logs: {}
            state:
              clock: {start: 1798744055.5424213, length: 0.2507040500640869}
              changes:
              - table: *13
                row: ["14", "1", "2", "2026-12-31 19:07:35.657785", null]
                count: 1
              - table: *13
                row: ["15", "1", "1", "2026-12-31 19:07:35.733768", null]
                count: 1
              - *45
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
            clock: {start: 1798744061.3089204, length: 0.4175856113433838}
            changes:
            - table: *13
              row: ["20", "1", "1", "2026-12-31 19:07:41.439217", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798744061.776311, length: 0.23697924613952637}
            changes:
            - table: *13
              row: ["21", "1", "2", "2026-12-31 19:07:41.864963", null]
              count: 1
            - *14
            - *15
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
