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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /restock, POST /add_to_cart], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/restock"
    headers: &2 [[host, !bytes "127.0.0.1:29540"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&7 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &9 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &12
          table: &1
            name: products
            columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "3", "0"]
          count: -1
        - table: *1
          row: ["1", "4", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/add_to_cart"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps:
      - &21 {slot: A, statement: &23 {Sql: [[SELECT data FROM checkout_sessions WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &29 {Rows: {columns: [data], first: ["'cart'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &22 {slot: A, statement: &30 {Sql: [[UPDATE checkout_sessions SET data = $1 WHERE id = 1, ["'cart book'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &24 {actor: A, label: 1465608313, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &25 {actor: A, label: 1424646164, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&26 {slot: A, request: POST /add_to_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &46 [{table: &6 {name: checkout_sessions, columns: [*5, {name: data, is_key: false, data_type: "", is_generated: false}], quoted: public.checkout_sessions, is_view: false}, row: ["1", cart book], count: 1}, &27 {table: *6, row: ["1", cart], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &13 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &19 [*10, &14 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &15 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798745732.777166, length: 0.22331500053405762}
          changes: &16
          - *12
          - table: *1
            row: ["1", "5", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12785, 12972, 19014, 21718, 33499, 35443, 35497, 36319, 37053, 37569, 37643, 38525, 39447, 39599, 41171, 41465, 42045, 43357, 44313, 44709, 44721, 46039]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*14, *10]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745733.0284433, length: 0.18497061729431152}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *18
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *19
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745733.239968, length: 0.18070030212402344}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /add_to_cart, POST /add_to_cart], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &41
        - *21
        - *22
        - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &31 {Rows: {columns: [data], first: ["'cart book'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &32 {Sql: [[UPDATE checkout_sessions SET data = $1 WHERE id = 1, ["'cart book book'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &43 [&45 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &33 {actor: B, label: 1465608313, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &34 {actor: B, label: 1424646164, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &44 [*26, &35 {slot: B, request: POST /add_to_cart, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745733.4964166, length: 0.2191169261932373}
          changes: &36 [{table: *6, row: ["1", cart book book], count: 1}, *27]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps: &37
        - {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *29, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *32, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &38 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &39 [[{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &40 [*35, *26]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798745733.75056, length: 0.194075345993042}
          changes: *36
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
          plan: *28
          fault: null
          steps: *37
          events: *38
          trace: *39
          reached: 0
          exchanges: *40
          endings: *15
          logs: {}
          state:
            clock: {start: 1798745734.2312949, length: 0.21211504936218262}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *15
          logs: {}
          state:
            clock: {start: 1798745734.4708366, length: 0.2220747470855713}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *15
          logs: {}
          state:
            clock: {start: 1798745735.1462464, length: 0.15282416343688965}
            changes: *36
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps: &48
            - *21
            - *22
            - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *29, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *30, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &49 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &50 [*45, [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *44
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745733.9881675, length: 0.21651768684387207}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *44
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745734.7564614, length: 0.17715764045715332}
              changes: *46
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *44
            endings: *15
            logs: {}
            state:
              clock: {start: 1798745734.957786, length: 0.1526041030883789}
              changes: *46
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
      - {Window: [[race, 1], {opener: *24, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*24, [{file: server.py, line: 15, function: one, is_package: false}, &51 {file: server.py, line: 87, function: add_to_cart, is_package: false}]], [*25, [&52 {file: server.py, line: 88, function: add_to_cart, is_package: false}]]]
          naming_table: [[1465608313, *51], [1424646164, *52]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
