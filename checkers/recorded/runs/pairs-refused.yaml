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
  recording: {requests: 2, writing: 1, merged: 0, filtered: 0, checked: [POST /ship], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/ship"
    headers: &2 [[host, !bytes "127.0.0.1:14100"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&5 {slot: A, statement: &6 {Sql: [[UPDATE orders SET status = 'shipped' WHERE id = $1 AND status = 'paid', &4 ["'3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &7 {actor: A, label: 1643700294, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /ship, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &9
        - &29
          table: &1 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: status, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}
          row: ["3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61", paid]
          count: -1
        - table: *1
          row: ["3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61", shipped]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/refund"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: [{slot: A, statement: &21 {Sql: [[SELECT status FROM orders WHERE id = $1, *4]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [status], first: ["'shipped'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: {actor: A, label: 169686062, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [{slot: A, request: POST /refund, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": false, \"code\": 0}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /ship, POST /ship], false]
    progress: &19 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *5
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [&24 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: B, label: 1643700294, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*8, {slot: B, request: POST /ship, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798743940.8125665, length: 0.043413400650024414}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12538, 20824, 24616, 27645, 33483, 34805, 35435, 35979, 37425, 40527, 40561, 41005, 41033, 41253, 41643, 42535, 44271, 44745, 45259, 45653, 45937, 46679]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&28 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [&17 {slot: B, request: POST /ship, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &16 {slot: A, request: POST /ship, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &18 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798743940.9239895, length: 0.04838156700134277}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*16, *17]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798743941.011657, length: 0.0321345329284668}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /ship, POST /refund (refused)], false]
    progress: *19
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps:
        - *5
        - {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *23
        trace: [*24, [{id: &27 {actor: B, label: 169686062, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*8, {slot: B, request: POST /refund, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": false, \"code\": 0}"}]
        endings: &40 {A: *14, B: *14}
        logs: {}
        state:
          clock: {start: 1798743941.1444752, length: 0.022219181060791016}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: &30
        - &36 {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [status], first: ["'paid'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[UPDATE orders SET status = 'refunded' WHERE id = $1, *4]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *26
        events: &31 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &32 [&38 [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &35 {actor: B, label: 2567266515, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*28, 2]]
        reached: 0
        exchanges: &33 [&39 {slot: B, request: POST /refund, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}, *16]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798743941.0964482, length: 0.031107664108276367}
          changes: &34
          - *29
          - table: *1
            row: ["3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61", refunded]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *18
          logs: {}
          state:
            clock: {start: 1798743942.262737, length: 0.021395206451416016}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [B, A], pauses: [*35], swaps_workers: false}
            fault: null
            steps: &42
            - *36
            - *37
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: &44 [*38, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &45 [*39, *8]
            endings: *40
            logs: {}
            state:
              clock: {start: 1798743941.1944387, length: 0.05304837226867676}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *40
            logs: {}
            state:
              clock: {start: 1798743941.2908843, length: 0.026589632034301758}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *40
            logs: {}
            state:
              clock: {start: 1798743941.3476472, length: 0.04876112937927246}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *27, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*27, [{file: server.py, line: 25, function: one, is_package: false}, &46 {file: server.py, line: 93, function: refund, is_package: false}]], [*35, [{file: server.py, line: 30, function: changed, is_package: false}, &47 {file: server.py, line: 95, function: refund, is_package: false}]]]
          naming_table: [[169686062, *46], [2567266515, *47]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
