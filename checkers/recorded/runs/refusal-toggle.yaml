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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /toggle], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/toggle"
    headers: [[host, !bytes "127.0.0.1:24287"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &8 {Sql: [[SELECT is_liked FROM products WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &16 {Rows: {columns: [is_liked], first: ["'f'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &17 {Sql: [[UPDATE products SET is_liked = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &18 {Sql: [[INSERT INTO audit (event) VALUES ('like'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &9 {actor: A, label: 587297535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &10 {actor: A, label: 3371353130, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 2758506578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /toggle, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &15 {name: audit, columns: [&2 {name: id, is_key: true, data_type: "", is_generated: false}, {name: event, is_key: false, data_type: "", is_generated: false}], quoted: public.audit, is_view: false}, row: ["1", like], count: 1}
        - table: &3
            name: products
            columns: [*2, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "1", f]
          count: -1
        - table: *3
          row: ["1", "1", t]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /toggle, POST /toggle], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - *4
        - *5
        - *6
        - *7
        - &36 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &19 {Rows: {columns: [is_liked], first: ["'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: &20 {Sql: [[UPDATE products SET is_liked = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &34
        - &39 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &21 {actor: B, label: 587297535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &22 {actor: B, label: 3371353130, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &23 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &35 [*13, {slot: B, request: POST /toggle, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": false}"}]
        endings: &24 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798743936.3658555, length: 0.07192373275756836}
          changes: [{table: *15, row: ["3", like], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [12763, 14163, 18231, 26017, 33347, 33759, 33763, 34643, 34669, 35109, 37521, 38493, 41841, 42033, 42065, 42449, 44273, 44929, 45381, 46479, 46507, 46739]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &29
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 2758506578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &30 [{slot: B, request: POST /toggle, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": true}"}, {slot: A, request: POST /toggle, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": false}"}]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798743936.4579203, length: 0.06266283988952637}
          changes: [{table: *15, row: ["4", like], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743936.704506, length: 0.0642709732055664}
            changes: [{table: *15, row: ["6", like], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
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
          endings: *24
          logs: {}
          state:
            clock: {start: 1798743936.8177977, length: 0.12990283966064453}
            changes: [{table: *15, row: ["7", like], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *4
            - *5
            - *36
            - *6
            - *7
            - *37
            - *38
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *39
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *35
            endings: *24
            logs: {}
            state:
              clock: {start: 1798743936.558722, length: 0.10600543022155762}
              changes: [{table: *15, row: ["5", like], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
