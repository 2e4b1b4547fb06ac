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
  - operations: [[double_delete, double_delete], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &19 {slot: A, statement: &1 {Sql: [[SELECT id FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &3 {Sql: [[DELETE FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&20 [{id: &7 {actor: A, label: 2117773625, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 2117773625, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&22 {slot: A, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745352.9183588, length: 0.49047374725341797}
          changes: &10 [{table: {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", paid, "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [15911, 17242, 21588, 28416, 33109, 33191, 33277, 34339, 35645, 35685, 39915, 41377, 41757, 42483, 43165, 43223, 43307, 43463, 45719, 45919, 46147, 46295]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 543133801, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&23 {slot: B, request: POST /double_delete, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /double_delete, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798745353.503543, length: 0.46249961853027344}
          changes: *10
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
          clock: {start: 1798745348.3729296, length: 0.4431459903717041}
          changes: *10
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
            clock: {start: 1798745354.5928953, length: 0.4514601230621338}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &24 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: &25
            - *19
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &32 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &26 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &27 [*20, &33 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &28 [*22, *23]
            endings: &29 {A: *9, B: *9}
            logs: {}
            state:
              clock: {start: 1798745354.0747418, length: 0.41054844856262207}
              changes: *10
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
              clock: {start: 1798745355.1543627, length: 0.5702693462371826}
              changes: *10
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
              clock: {start: 1798745355.8200982, length: 0.5304257869720459}
              changes: *10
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
      - {Window: [[double-delete, 1], {opener: *7, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18, *21], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *30
            - *31
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*20, *33, [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *28
            endings: *29
            logs: {}
            state:
              clock: {start: 1798745356.4887698, length: 0.5197031497955322}
              changes: *10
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
    follow_ups:
    - - double-delete
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 44, function: one, is_package: false}, &35 {file: server.py, line: 226, function: double_delete, is_package: false}, &34 {file: server.py, line: 315, function: do_POST, is_package: false}]], [*18, [&36 {file: server.py, line: 228, function: double_delete, is_package: false}, *34]]]
          naming_table: [[2117773625, *35], [543133801, *36]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
