Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /hit], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/hit"
    headers: [[host, !bytes "127.0.0.1:21737"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &10 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &11 [&1 {slot: A, statement: &2 {Redis: {name: INCRBY, text: INCRBY hits 1, arguments: [!bytes 'hits', [49]], keys: [[INCRBY, !bytes 'hits']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &12 [[{id: &3 {actor: A, label: 2681859517, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: &13 [&4 {slot: A, request: POST /hit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /hit, POST /hit], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &6 {actor: B, label: 2681859517, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*4, &7 {slot: B, request: POST /hit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &8 {A: &5 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798676409.2769265, length: 0.17014670372009277}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &9 [16691, 16899, 17258, 19529, 33077, 35527, 36183, 36499, 37303, 38115, 38363, 38921, 39315, 40707, 41865, 42213, 42913, 43711, 43731, 44959, 45943, 46833]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*7, *4]
        endings: *8
        logs: {}
        state:
          clock: {start: 1798676409.462646, length: 0.2309398651123047}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *10
          fault: null
          steps: *11
          events: [{Answered: 0}, {Ended: A}]
          trace: *12
          reached: 0
          exchanges: *13
          endings: {A: *5}
          logs: {}
          state:
            clock: {start: 1798676409.7207708, length: 0.0743257999420166}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
