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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &19 {slot: A, statement: &3 {Sql: [["INSERT INTO redemptions (code, buyer) SELECT 'X', $1\n       WHERE NOT EXISTS (SELECT 1 FROM redemptions WHERE code = 'X')", ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &1 {Sql: [["INSERT INTO redemptions (code, buyer) SELECT 'X', $1\n       WHERE NOT EXISTS (SELECT 1 FROM redemptions WHERE code = 'X')", ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &16 [&22 [{id: &7 {actor: A, label: 2366420634, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 2366420634, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &17 [&23 {slot: A, request: 'GET /not_exists?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /not_exists?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744042.929625, length: 0.30181360244750977}
          changes: [{table: &11 {name: redemptions, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: code, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.redemptions, is_view: false}, row: ["2", X, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [16973, 17786, 24318, 27447, 33079, 33469, 34493, 36651, 36965, 37493, 38871, 39491, 39731, 39877, 41111, 42809, 42887, 44009, 44981, 45315, 45523, 46407]
          delay_queues: []
          has_unread_keys: false
      - plan: &35 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &38 [&34 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &39 [&24 {slot: B, request: 'GET /not_exists?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /not_exists?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &40 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798744043.2625117, length: 0.2977781295776367}
          changes: [{table: *11, row: ["3", X, "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1798744043.6078825, length: 0.2067420482635498}
          changes: [{table: *11, row: ["4", X, "1"], count: 1}]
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
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *18
          logs: {}
          state:
            clock: {start: 1798744044.6575572, length: 0.25264906883239746}
            changes: [{table: *11, row: ["7", X, "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &25 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &26
            - *19
            - *20
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            events: &27 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &28 [*22, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &29 [*23, *24]
            endings: &30 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798744043.8878264, length: 0.2202162742614746}
              changes:
              - table: *11
                row: ["5", X, "1"]
                count: 1
              - table: *11
                row: ["6", X, "2"]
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
          - plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744044.9535868, length: 0.2494969367980957}
              changes:
              - table: *11
                row: ["8", X, "1"]
                count: 1
              - table: *11
                row: ["9", X, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          - plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744045.2275562, length: 0.15227222442626953}
              changes:
              - table: *11
                row: ["10", X, "1"]
                count: 1
              - table: *11
                row: ["11", X, "2"]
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
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *31
            - *32
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*34, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*24, *23]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798744045.4527113, length: 0.2915022373199463}
              changes:
              - table: *11
                row: ["12", X, "2"]
                count: 1
              - table: *11
                row: ["13", X, "1"]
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
            clock: {start: 1798744049.6856437, length: 0.18338680267333984}
            changes: [{table: *11, row: ["18", X, "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
