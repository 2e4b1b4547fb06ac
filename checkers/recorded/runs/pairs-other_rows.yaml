Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, documents, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], documents: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /deliver/a, POST /deliver/b], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/deliver/a"
    headers: &2 [[host, !bytes "127.0.0.1:18535"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&6 {slot: A, statement: &7 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &5 [[{id: &8 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /deliver/a, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &11
          table: &1
            name: products
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "1", f]
          count: -1
        - &46
          table: *1
          row: ["1", "2", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/deliver/b"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: [&21 {slot: A, statement: &22 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: *5
      reached: 0
      exchanges: [&25 {slot: A, request: POST /deliver/b, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &26
          table: *1
          row: ["2", "1", f]
          count: -1
        - &39
          table: *1
          row: ["2", "2", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /deliver/a, POST /deliver/a], false]
    progress: &19 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - *6
        - &37 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &24 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &18 [*9, &13 {slot: B, request: POST /deliver/a, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &14 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798755445.7718427, length: 0.03227734565734863}
          changes: &15
          - *11
          - &38
            table: *1
            row: ["1", "3", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [18899, 22083, 25660, 28514, 33399, 33801, 33967, 35837, 36359, 37691, 38189, 38231, 38737, 39255, 39675, 39785, 40211, 40325, 43589, 44913, 46139, 46257]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &40 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &29 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*13, *9]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755445.8283248, length: 0.02391648292541504}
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
            plan: &32 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *17
            events: &34 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &35 [[{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *18
            endings: *14
            logs: {}
            state:
              clock: {start: 1798755445.8753529, length: 0.021217823028564453}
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
  - operations: [[POST /deliver/b, POST /deliver/b], false]
    progress: *19
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &33
        - *21
        - &45 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *23
        trace: *24
        reached: 0
        exchanges: &36 [*25, &30 {slot: B, request: POST /deliver/b, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755445.9214864, length: 0.018938064575195312}
          changes: &31
          - *26
          - table: *1
            row: ["2", "3", f]
            count: 1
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
        - &47 {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *28
        trace: *29
        reached: 0
        exchanges: [*30, *25]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755445.9634314, length: 0.030466079711914062}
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
            plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *36
            endings: *14
            logs: {}
            state:
              clock: {start: 1798755446.0155463, length: 0.028075218200683594}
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
  - operations: [[POST /deliver/b, POST /deliver/a], false]
    progress: *19
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &43
        - *21
        - *37
        events: *23
        trace: *24
        reached: 0
        exchanges: &44 [*25, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755446.09639, length: 0.015301227569580078}
          changes: &42
          - table: *1
            row: ["1", "2", f]
            count: -1
          - *38
          - *26
          - *39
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
        - *40
        - *41
        events: *28
        trace: *29
        reached: 0
        exchanges: [*13, *25]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755446.0614555, length: 0.017434120178222656}
          changes: *42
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
            plan: *32
            fault: null
            steps: *43
            events: *34
            trace: *35
            reached: 1
            exchanges: *44
            endings: *14
            logs: {}
            state:
              clock: {start: 1798755446.1376572, length: 0.028658628463745117}
              changes: *42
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
  - operations: [[POST /deliver/a, POST /deliver/b], false]
    progress: *19
    background_tables: []
    evidence:
      serial:
      - plan: *20
        fault: null
        steps: &50
        - *6
        - *45
        events: *23
        trace: *24
        reached: 0
        exchanges: &51 [*9, *30]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755446.275923, length: 0.0261688232421875}
          changes: &49
          - *11
          - *46
          - *26
          - *39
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
        - *47
        - *48
        events: *28
        trace: *29
        reached: 0
        exchanges: [*30, *9]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798755446.2079022, length: 0.04127359390258789}
          changes: *49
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
            plan: *32
            fault: null
            steps: *50
            events: *34
            trace: *35
            reached: 1
            exchanges: *51
            endings: *14
            logs: {}
            state:
              clock: {start: 1798755446.329546, length: 0.020404338836669922}
              changes: *49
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
