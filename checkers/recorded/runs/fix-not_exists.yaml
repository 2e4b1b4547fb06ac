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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &18 {slot: A, statement: &1 {Sql: [[INSERT INTO orders (n) SELECT 1 WHERE NOT EXISTS (SELECT FROM orders), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &15 [&21 [{id: &6 {actor: A, label: 349812283, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &7 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &4 {actor: B, label: 349812283, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &5 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &16 [&22 {slot: A, request: POST /not_exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /not_exists, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793503.9220505, length: 0.24044442176818848}
          changes: [{table: &10 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [17155, 21330, 22037, 27795, 34135, 35027, 35055, 36237, 36379, 36803, 37487, 37707, 38445, 39285, 40125, 41077, 41311, 43001, 43869, 44133, 45019, 46591]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &37 [&33 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &38 [&23 {slot: B, request: POST /not_exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /not_exists, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &39 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798793504.2228742, length: 0.3134496212005615}
          changes: [{table: *10, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: *16
        endings: *17
        logs: {}
        state:
          clock: {start: 1798793504.6110196, length: 0.35395050048828125}
          changes: [{table: *10, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: *16
          endings: *17
          logs: {}
          state:
            clock: {start: 1798793505.532785, length: 0.29778075218200684}
            changes: [{table: *10, row: ["7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &24 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &25
            - *18
            - *19
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: &26 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &27 [*21, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &28 [*22, *23]
            endings: &29 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798793505.0596387, length: 0.29177403450012207}
              changes: [{table: *10, row: ["5", "1"], count: 1}, {table: *10, row: ["6", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *24
            fault: null
            steps: *25
            events: *26
            trace: *27
            reached: 1
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793505.8680377, length: 0.17160558700561523}
              changes: [{table: *10, row: ["8", "1"], count: 1}, {table: *10, row: ["9", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *24
            fault: null
            steps: *25
            events: *26
            trace: *27
            reached: 1
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793506.089224, length: 0.2668595314025879}
              changes: [{table: *10, row: ["10", "1"], count: 1}, {table: *10, row: ["11", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*33, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*23, *22]
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793506.4679015, length: 0.1992800235748291}
              changes: [{table: *10, row: ["12", "1"], count: 1}, {table: *10, row: ["13", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798793512.6823764, length: 0.1682579517364502}
            changes: [{table: *10, row: ["17", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT (implicit), sources: {was_tried: true, traces: [[*6, [{file: rows.py, line: 38, function: sql, is_package: false}, {file: rows.py, line: 226, function: not_exists, is_package: false}]]], naming_table: []}, fix: {Tried: [Serializable, {Verified: {schedules: 2, errors: [Serialization]}}]}}]]
  unchecked: []
  independent: []
  aborted: null
