Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /create_cart], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/create_cart"
    headers: [[host, !bytes "127.0.0.1:28305"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: {Sql: [[SELECT id FROM carts, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &9 {Sql: [[INSERT INTO carts VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &3 {actor: A, label: 134597661, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &4 {actor: A, label: 3672048331, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&5 {slot: A, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &7 [{table: {name: carts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.carts, is_view: false}, row: ["1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /create_cart, POST /create_cart], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - *1
        - *2
        - {slot: B, statement: {Sql: [[SELECT id FROM carts, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &31 [&20 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &12 {actor: B, label: 134597661, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &32 [*5, {slot: B, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[{\"error\": \"It exists\"}]"}]
        endings: &13 {A: &6 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798743932.694761, length: 0.015920639038085938}
          changes: *7
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12945, 15979, 21230, 29756, 33803, 35185, 35353, 36621, 36887, 37845, 39153, 40247, 41509, 42951, 42989, 43731, 43869, 43903, 44453, 44765, 45735, 46213]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - {slot: B, statement: {Sql: [[SELECT id FROM carts, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT id FROM carts, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &18 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 3672048331, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &19 [&22 {slot: B, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}, {slot: A, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[{\"error\": \"It exists\"}]"}]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798743932.7233038, length: 0.01749420166015625}
          changes: *7
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743932.8010542, length: 0.013981819152832031}
            changes: *7
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &23 {order: [A, B], pauses: [*4], swaps_workers: false}
            fault: null
            steps: &24
            - *1
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &34 {Error: {message: duplicate key value violates unique constraint "carts_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &33 {slot: B, statement: {Sql: [[SELECT id FROM carts, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &25 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &26 [*20, &35 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &27 [{slot: A, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[{\"error\": \"duplicate key value violates unique constraint \\\"carts_pkey\\\"\\nDETAIL:  Key (id)=(1) already exists.\"}]"}, *22]
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743932.7625532, length: 0.03140711784362793}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *23
            fault: null
            steps: *24
            events: *25
            trace: *26
            reached: 1
            exchanges: *27
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743932.8394415, length: 0.02277350425720215}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *3, unaffected: []}]}
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743932.948163, length: 0.022922277450561523}
            changes: *7
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4, *21], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *33
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*20, *35, [{id: *4, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*5, {slot: B, request: POST /create_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[{\"error\": \"duplicate key value violates unique constraint \\\"carts_pkey\\\"\\nDETAIL:  Key (id)=(1) already exists.\"}]"}]
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743932.9049795, length: 0.027140140533447266}
              changes: *7
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*3, [{file: server.py, line: 25, function: one, is_package: false}, &36 {file: server.py, line: 60, function: create_cart, is_package: false}]], [*4, [{file: server.py, line: 30, function: changed, is_package: false}, &37 {file: server.py, line: 63, function: create_cart, is_package: false}]]]
          naming_table: [[134597661, *36], [3672048331, *37]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
