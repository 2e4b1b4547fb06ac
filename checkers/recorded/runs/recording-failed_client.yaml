Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [audit, counters, order_lines, orders, products, sessions, uploads, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], counters: ["1:name"], orders: ["1:id"], products: ["1:id"], sessions: ["1:token"], uploads: ["1:name"], users: ["1:name"]}
    cascading: [orders]
    neighbours: {order_lines: [orders], orders: [order_lines]}
    is_mutable: false
  recording: {requests: 3, writing: 1, merged: 0, filtered: 0, checked: [POST /restock], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: "the client failed (exit status: 22).\nOutput of the client:\n  curl: (22) The requested URL returned error: 404"}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:12446"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: []
      events: []
      trace: []
      reached: 0
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state: &5 {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/restock"
    headers: &4 [[host, !bytes "127.0.0.1:12446"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJjY2ViZDJkNWI0YjIyYWNhNjc1MTNhYzU4ZGVmNWJkZCIsICJleHAiOiAxNzk4Njc5OTczLjU4NDY5MTN9.QFDHlz_0YiVARCwIhZ5J1Zx82PPtzx_d-BDDpeNDuKg'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: [&6 {slot: A, statement: &7 {Sql: [[UPDATE products SET stock = stock + 10 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &9 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &3 {name: products, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "15"], count: 1}, &12 {table: *3, row: ["1", "5"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/missing"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: []
      events: []
      trace: []
      reached: 0
      exchanges: [{slot: A, request: POST /missing, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: *5
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &13 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &19 [*10, &14 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &15 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798676379.2296681, length: 0.21112346649169922}
          changes: &16 [{table: *3, row: ["1", "25"], count: 1}, *12]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [16856, 19728, 23031, 29927, 33057, 33223, 33511, 34709, 35375, 35403, 37203, 37737, 37951, 38231, 39105, 39609, 40033, 41367, 42575, 44725, 45783, 46533]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*14, *10]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798676379.4818845, length: 0.20495271682739258}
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
              clock: {start: 1798676379.7288058, length: 0.1130833625793457}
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
  unchecked: []
  independent: []
  aborted: null
