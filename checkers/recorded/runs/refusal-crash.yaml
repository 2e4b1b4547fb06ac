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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /restock/TypeError], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/restock/TypeError"
    headers: [[host, !bytes "127.0.0.1:16197"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &43 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &44
      - &2 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &45 [[{id: &6 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2984098623, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: &46 [&8 {slot: A, request: POST /restock/TypeError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &24
        - &10
          table: &1
            name: products
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "1", f]
          count: -1
        - table: *1
          row: ["1", "2", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock/TypeError, POST /restock/TypeError], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &32 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1 AND stock = $2, ["3", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &35 [&37 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &15 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &16 {actor: B, label: 2984098623, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &36 [*8, &17 {slot: B, request: POST /restock/TypeError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
        endings: &18 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: &19 {A: "127.0.0.1 - - [31/Dec/2026 19:05:30] \"POST /restock/TypeError HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:05:30] \"POST /restock/TypeError HTTP/1.1\" 200 -\n"}
        state:
          clock: {start: 1798743930.4280248, length: 0.10655403137207031}
          changes: &20
          - *10
          - table: *1
            row: ["1", "3", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [13412, 13457, 22868, 25152, 33723, 34425, 36063, 36603, 36933, 37943, 38951, 39147, 40775, 40965, 41941, 42063, 42609, 43243, 43563, 43831, 44079, 46237]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*17, *8]
        endings: *18
        logs: *19
        state:
          clock: {start: 1798743930.5472598, length: 0.012331247329711914}
          changes: *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &25 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &26
          - *22
          - *23
          events: &27 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &28 [[{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &29 [*17]
          endings: &30 {B: *9}
          logs: &31 {B: "127.0.0.1 - - [31/Dec/2026 19:05:30] \"POST /restock/TypeError HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798743930.6195407, length: 0.004921913146972656}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: *31
          state:
            clock: {start: 1798743930.632102, length: 0.005288124084472656}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *18
          logs: &53 {A: "127.0.0.1 - - [31/Dec/2026 19:05:31] \"POST /restock/TypeError HTTP/1.1\" 200 -\n", B: "127.0.0.1 - - [31/Dec/2026 19:05:31] \"POST /restock/TypeError HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798743931.7481387, length: 0.016946792602539062}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &38 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &39
            - *2
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &51 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &40 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &41 [*37, &52 [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &42 [{slot: A, request: POST /restock/TypeError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\", \"stacktrace\": [\"TypeError: no\"]}}]}"}, *17]
            endings: *18
            logs: *19
            state:
              clock: {start: 1798743930.601986, length: 0.010386466979980469}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *38
            fault: null
            steps: *39
            events: *40
            trace: *41
            reached: 1
            exchanges: *42
            endings: *18
            logs: *19
            state:
              clock: {start: 1798743930.6762254, length: 0.02839374542236328}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          - plan: *38
            fault: null
            steps: *39
            events: *40
            trace: *41
            reached: 1
            exchanges: *42
            endings: *18
            logs: *19
            state:
              clock: {start: 1798743930.717867, length: 0.03548932075500488}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls:
          - plan: *43
            fault: null
            steps: *44
            events: &47 [{Answered: 0}, {Answered: 1}, {Ended: A}]
            trace: *45
            reached: 0
            exchanges: *46
            endings: &48 {A: *9}
            logs: {A: "127.0.0.1 - - [31/Dec/2026 19:05:30] \"POST /restock/TypeError HTTP/1.1\" 200 -\n"}
            state:
              clock: {start: 1798743930.6452787, length: 0.016983509063720703}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *6, unaffected: []}]}
      - Reference:
          plan: *43
          fault: null
          steps: *44
          events: *47
          trace: *45
          reached: 0
          exchanges: *46
          endings: *48
          logs: &49 {A: "127.0.0.1 - - [31/Dec/2026 19:05:31] \"POST /restock/TypeError HTTP/1.1\" 200 -\n"}
          state:
            clock: {start: 1798743931.8253539, length: 0.007094621658325195}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *44
          events: *47
          trace: *45
          reached: 0
          exchanges: *46
          endings: *48
          logs: *49
          state:
            clock: {start: 1798743931.848193, length: 0.008363962173461914}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *16], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *50
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *51, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*37, *52, [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*8, {slot: B, request: POST /restock/TypeError, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"errors\": [{\"message\": \"no\", \"extensions\": {\"code\": \"INTERNAL_SERVER_ERROR\", \"stacktrace\": [\"TypeError: no\"]}}]}"}]
            endings: *18
            logs: *53
            state:
              clock: {start: 1798743931.7930477, length: 0.01956939697265625}
              changes: *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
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
          traces: [[*6, [{file: server.py, line: 25, function: one, is_package: false}, &54 {file: server.py, line: 34, function: stock, is_package: false}, {file: server.py, line: 54, function: restock, is_package: false}]], [*7, [{file: server.py, line: 30, function: changed, is_package: false}, {file: server.py, line: 56, function: restock, is_package: false}]]]
          naming_table: [[1062175547, *54]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
