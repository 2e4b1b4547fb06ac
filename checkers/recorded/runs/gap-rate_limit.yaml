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
  recording:
    requests: 2
    writing: 2
    merged: 0
    filtered: 0
    checked: [POST /restock, POST /limited]
    left_out: [{request: POST /limited, reason: 'some of its pairs did not run, because it got 200 in the recording, and 429 when it was sent again. Turn rate limits off for the check, and lengthen the lifetime of tokens', count: 1}]
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/restock"
    headers: &2 [[host, !bytes "127.0.0.1:22420"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &4 [&6 {slot: A, statement: &7 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &5 [[{id: &9 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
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
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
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
    uri: "/limited"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: *4
      events: []
      trace: *5
      reached: 0
      exchanges: [&25 {slot: A, request: POST /limited, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &38
        - &26
          table: *1
          row: ["1", "4", "0"]
          count: -1
        - &13
          table: *1
          row: ["1", "5", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: &21 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &24 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&37 {id: &14 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &20 [*10, &15 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &16 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798676418.5445452, length: 0.1808178424835205}
          changes: &17
          - *12
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12465, 15197, 15778, 28155, 33015, 33169, 33553, 33953, 35655, 37839, 38543, 39067, 39271, 39713, 40059, 40897, 41663, 43141, 44687, 46049, 46507, 46667]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - &39 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &30 [&40 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*15, *10]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676418.7423224, length: 0.13938307762145996}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *19
            events: &34 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &35 [[{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *20
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676418.926554, length: 0.23523473739624023}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /limited, POST /limited], false]
    progress: *21
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps: *19
        events: *23
        trace: *24
        reached: 0
        exchanges: &36 [*25, &31 {slot: B, request: POST /limited, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676419.2107313, length: 0.1468954086303711}
          changes: &32
          - *26
          - table: *1
            row: ["1", "6", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: *28
        events: *29
        trace: *30
        reached: 0
        exchanges: [*31, *25]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676419.3757248, length: 0.1719980239868164}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *33
            fault: null
            steps: *19
            events: *34
            trace: *35
            reached: 1
            exchanges: *36
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676419.5840573, length: 0.16976332664489746}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /limited, POST /restock], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps: &43 [{slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
        events: &44 [{Ended: A}, {Answered: 0}, {Ended: B}]
        trace: &45 [[*37, 0]]
        reached: 0
        exchanges: &46 [&41 {slot: A, request: POST /limited, status: 429, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too many requests'}, *15]
        endings: &42 {A: {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798676424.161619, length: 0.049909353256225586}
          changes: *38
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps: [*39]
        events: [{Answered: 0}, {Ended: B}, {Ended: A}]
        trace: [*40]
        reached: 0
        exchanges: [*15, *41]
        endings: *42
        logs: {}
        state:
          clock: {start: 1798676424.222567, length: 0.051091909408569336}
          changes: *38
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *43
        events: *44
        trace: *45
        reached: 0
        exchanges: *46
        endings: *42
        logs: {}
        state:
          clock: {start: 1798676420.0174162, length: 0.12639284133911133}
          changes: *38
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries: []
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
