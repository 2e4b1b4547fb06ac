Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens, wallets]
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
    requests: 3
    writing: 3
    merged: 0
    filtered: 0
    checked: [POST /restock, POST /deposit]
    left_out: [{request: POST /create_tenant, reason: 'it changes the schema. To check it, make it a named operation', count: 1}]
    invalid_pairs: 0
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/restock"
    headers: &2 [[host, !bytes "127.0.0.1:13773"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&6 {slot: A, statement: &7 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &8 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &11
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
    uri: "/create_tenant"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: it changes the schema. To check it, make it a named operation
    run:
      plan: *3
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[CREATE TABLE wallets AS SELECT 0 AS balance, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {ImplicitCommit: HiddenCheck}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: {actor: A, label: 1744204262, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: {actor: A, label: 3572961303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [{slot: A, request: POST /create_tenant, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/deposit"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: [&21 {slot: A, statement: &22 {Sql: [[UPDATE wallets SET balance = balance + 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &24 {actor: A, label: 1987077013, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&25 {slot: A, request: POST /deposit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [&26 {table: &5 {name: wallets, columns: [{name: balance, is_key: false, data_type: "", is_generated: false}], quoted: public.wallets, is_view: false}, row: ["0"], count: -1}, {table: *5, row: ["1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: &19 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &18 [*9, &13 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &14 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798689633.0261128, length: 0.13982391357421875}
          changes: &15
          - *11
          - table: *1
            row: ["1", "5", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [14870, 16400, 29586, 29960, 35353, 35779, 35989, 36681, 36807, 37225, 37393, 38785, 39961, 41873, 42187, 42605, 43023, 43421, 43629, 44803, 46359, 46547]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*13, *9]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798689633.2349663, length: 0.2812039852142334}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *17
            events: &33 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *18
            endings: *14
            logs: {}
            state:
              clock: {start: 1798689633.5787318, length: 0.39105868339538574}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /deposit, POST /deposit], false]
    progress: *19
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &32
        - *21
        - {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *23
        trace: [[{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &29 {actor: B, label: 1987077013, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &34 [*25, &30 {slot: B, request: POST /deposit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798689634.076403, length: 0.48551058769226074}
          changes: &31 [*26, {table: *5, row: ["2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps:
        - {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *28
        trace: [[{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*30, *25]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798689634.6004589, length: 0.4360654354095459}
          changes: *31
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps: *32
            events: *33
            trace: [[{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *34
            endings: *14
            logs: {}
            state:
              clock: {start: 1798689635.1129181, length: 0.2317028045654297}
              changes: *31
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
