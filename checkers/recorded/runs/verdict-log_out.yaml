Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[log_out, log_out], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &19 {slot: A, statement: &1 {Sql: [[SELECT name FROM tokens WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [name], first: ["'ann'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &3 {Sql: [[DELETE FROM tokens WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [name], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&20 [{id: &7 {actor: A, label: 4273205558, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 3007224212, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 4273205558, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&22 {slot: A, request: POST /use_token, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /use_token, status: 401, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'no such token'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &8 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745556.7835069, length: 0.41138148307800293}
          changes: &10 [{table: {name: tokens, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.tokens, is_view: false}, row: [ann], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [16596, 16719, 19443, 28725, 32787, 33121, 36391, 36985, 37341, 37827, 37967, 39523, 40005, 40513, 43441, 43949, 43991, 44211, 44901, 45103, 46287, 46323]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 3007224212, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&23 {slot: B, request: POST /use_token, status: 204, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /use_token, status: 401, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'no such token'}]
        endings: {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798745557.279616, length: 0.6053686141967773}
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
          clock: {start: 1798745552.1245325, length: 0.5559854507446289}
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
            clock: {start: 1798745558.9171357, length: 0.6410064697265625}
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
              clock: {start: 1798745558.0408385, length: 0.6780338287353516}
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
              clock: {start: 1798745559.644195, length: 0.6853840351104736}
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
              clock: {start: 1798745560.4801204, length: 0.6695711612701416}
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
              clock: {start: 1798745561.312618, length: 0.465179443359375}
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
          traces: [[*7, [{file: server.py, line: 15, function: one, is_package: false}, &34 {file: server.py, line: 38, function: use_token, is_package: false}]], [*18, [&35 {file: server.py, line: 40, function: use_token, is_package: false}]]]
          naming_table: [[4273205558, *34], [3007224212, *35]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
