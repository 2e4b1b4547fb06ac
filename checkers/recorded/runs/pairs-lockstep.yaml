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
  recording:
    requests: 8
    writing: 4
    merged: 0
    filtered: 0
    checked: [POST /basket, POST /checkout/plain/*, POST /basket (last), POST /checkout/plain/* (last)]
    left_out: []
    expired: []
    invalid_pairs: 6
    unraced_pairs: []
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/basket"
    headers: &1 [[host, !bytes "127.0.0.1:13045"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &3 [&16 {slot: A, statement: &17 {Sql: [[INSERT INTO messages (status) VALUES ('basket') RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &4 [[{id: &18 {actor: A, label: 2453625360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2b0d6264-ff1f-499e-b7b0-ba9896151630\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &5 {name: messages, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: status, is_key: false, data_type: "", is_generated: false}], quoted: public.messages, is_view: false}, row: &7 ["2b0d6264-ff1f-499e-b7b0-ba9896151630", basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/basket"
    headers: *1
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e2e51ac6-410c-4a2c-a488-38bae60df71b\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &13 [e2e51ac6-410c-4a2c-a488-38bae60df71b, basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/plain/2b0d6264-ff1f-499e-b7b0-ba9896151630"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &29 {slot: A, statement: &32 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'2b0d6264-ff1f-499e-b7b0-ba9896151630'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &30 {slot: A, statement: &10 {Sql: [[SELECT stock FROM products WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &39 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &31 {slot: A, statement: &40 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &12 [[{id: &33 {actor: A, label: 170167849, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &34 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &35 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &36 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&37 {slot: A, request: POST /checkout/plain/2b0d6264-ff1f-499e-b7b0-ba9896151630, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &38
        - &66
          table: *5
          row: *7
          count: -1
        - &67
          table: *5
          row: ["2b0d6264-ff1f-499e-b7b0-ba9896151630", bought]
          count: 1
        - &97
          table: &9
            name: products
            columns: [*8, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["2", "0", f]
          count: 1
        - &71
          table: *9
          row: ["2", "1", f]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/plain/e2e51ac6-410c-4a2c-a488-38bae60df71b"
    headers: *1
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - {slot: A, statement: &57 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'e2e51ac6-410c-4a2c-a488-38bae60df71b'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &108 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &58 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &109 {slot: A, statement: &59 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [{slot: A, request: POST /checkout/plain/e2e51ac6-410c-4a2c-a488-38bae60df71b, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &68
          table: *5
          row: *13
          count: -1
        - &69
          table: *5
          row: [e2e51ac6-410c-4a2c-a488-38bae60df71b, bought]
          count: 1
        - &70
          table: *9
          row: ["2", "-1", f]
          count: 1
        - table: *9
          row: ["2", "0", f]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/basket"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e00893b1-44c4-4b96-be64-be6a5352d78a\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &14 [e00893b1-44c4-4b96-be64-be6a5352d78a, basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/basket"
    headers: *1
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: *3
      events: []
      trace: *4
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"0cf358a0-91b6-47fc-801f-13b1bc90067d\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &15 ["0cf358a0-91b6-47fc-801f-13b1bc90067d", basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/plain/e00893b1-44c4-4b96-be64-be6a5352d78a"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &127 {slot: A, statement: &130 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'e00893b1-44c4-4b96-be64-be6a5352d78a'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &128 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &135 {Rows: {columns: [stock], first: ["-1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &129 {slot: A, statement: &136 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [&133 {slot: A, request: POST /checkout/plain/e00893b1-44c4-4b96-be64-be6a5352d78a, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &134
        - &150
          table: *5
          row: *14
          count: -1
        - &151
          table: *5
          row: [e00893b1-44c4-4b96-be64-be6a5352d78a, bought]
          count: 1
        - &152
          table: *9
          row: ["2", "-1", f]
          count: -1
        - &163
          table: *9
          row: ["2", "-2", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/plain/0cf358a0-91b6-47fc-801f-13b1bc90067d"
    headers: *1
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - {slot: A, statement: &145 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'0cf358a0-91b6-47fc-801f-13b1bc90067d'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &173 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &146 {Rows: {columns: [stock], first: ["-2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &174 {slot: A, statement: &147 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [{slot: A, request: POST /checkout/plain/0cf358a0-91b6-47fc-801f-13b1bc90067d, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &148
          table: *5
          row: *15
          count: -1
        - &149
          table: *5
          row: ["0cf358a0-91b6-47fc-801f-13b1bc90067d", bought]
          count: 1
        - table: *9
          row: ["2", "-2", f]
          count: -1
        - &153
          table: *9
          row: ["2", "-3", f]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /basket, POST /basket], false]
    progress: &51 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - *16
        - &191 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &52 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &53 [[{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&192 {id: &20 {actor: B, label: 2453625360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e93c576f-e1d6-4bb5-8d3f-41b1550f6e3e\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d26a18e5-cfc7-4ab5-9675-9cfeb4abf7f3\""}]
        endings: &21 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798980918.6302986, length: 0.05510854721069336}
          changes:
          - table: *5
            row: [d26a18e5-cfc7-4ab5-9675-9cfeb4abf7f3, basket]
            count: 1
          - table: *5
            row: [e93c576f-e1d6-4bb5-8d3f-41b1550f6e3e, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [15373, 16994, 17120, 27228, 33923, 34019, 34077, 35325, 37167, 37951, 39091, 39529, 40825, 41463, 41607, 41699, 41969, 44737, 45421, 45503, 45667, 46127]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &193 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &26 [&194 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3c4d7e2f-4702-481b-8fe9-84803f2aff00\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d69026f9-e238-4b47-bab8-4aa763ab5774\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980918.7883966, length: 0.1544787883758545}
          changes:
          - table: *5
            row: ["3c4d7e2f-4702-481b-8fe9-84803f2aff00", basket]
            count: 1
          - table: *5
            row: [d69026f9-e238-4b47-bab8-4aa763ab5774, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"06f9bdd1-79d5-4d96-829b-66a15efe3c11\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"76d222ff-3b92-4af8-a7c5-75e807efbd4f\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980919.3023412, length: 0.06163454055786133}
            changes:
            - table: *5
              row: ["06f9bdd1-79d5-4d96-829b-66a15efe3c11", basket]
              count: 1
            - table: *5
              row: ["76d222ff-3b92-4af8-a7c5-75e807efbd4f", basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &54 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: *27
            events: &55 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &56 [[&202 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"452cbd4a-4cab-4604-95ae-42e9a2a558b5\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"b77a79a0-d832-48e8-978e-2d5b96d2b904\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980919.0950186, length: 0.0966031551361084}
              changes:
              - table: *5
                row: ["452cbd4a-4cab-4604-95ae-42e9a2a558b5", basket]
                count: 1
              - table: *5
                row: [b77a79a0-d832-48e8-978e-2d5b96d2b904, basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/*, POST /checkout/plain/*], false]
    progress: &126 {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *29
        - *30
        - *31
        - *11
        - &45 {slot: B, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &41 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &131 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &132
        - &47 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &62 [{id: &42 {actor: B, label: 170167849, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&65 {id: &43 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &49 [*37, {slot: B, request: POST /checkout/plain/2b0d6264-ff1f-499e-b7b0-ba9896151630, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &50 {A: *19, B: &44 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798980919.5505428, length: 0.1804652214050293}
          changes: *38
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: B, statement: *32, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *39, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: *40, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &137 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &138
        - &76 [{id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [{id: &63 {actor: B, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &78 [{id: &64 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &79 [{id: *43, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &80 [&195 {id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&81 {id: *36, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/plain/2b0d6264-ff1f-499e-b7b0-ba9896151630, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/plain/2b0d6264-ff1f-499e-b7b0-ba9896151630, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &139 {A: *44, B: *19}
        logs: {}
        state:
          clock: {start: 1798980919.8963387, length: 0.23919677734375}
          changes: *38
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &92 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *45
            - *11
            - *46
            events: &141 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &142
            - *47
            - *48
            - &94 [&104 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &95 [&111 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&96 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&107 {id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *49
            endings: *50
            logs: {}
            state:
              clock: {start: 1798980920.2532704, length: 0.334120512008667}
              changes: *38
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /basket, POST /basket of buyer 2], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *52
        trace: *53
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2270ed10-f766-4aaa-9ad3-261bd83f03d9\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ae9a5de7-34e9-48dc-a307-3b191d362320\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980921.3874059, length: 0.11214733123779297}
          changes:
          - table: *5
            row: ["2270ed10-f766-4aaa-9ad3-261bd83f03d9", basket]
            count: 1
          - table: *5
            row: [ae9a5de7-34e9-48dc-a307-3b191d362320, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ceb0e377-76fe-4087-8c9f-0dfc8cd58175\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d42bde68-1c10-4997-80f5-a856258f2f51\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980921.156212, length: 0.11757946014404297}
          changes:
          - table: *5
            row: [ceb0e377-76fe-4087-8c9f-0dfc8cd58175, basket]
            count: 1
          - table: *5
            row: [d42bde68-1c10-4997-80f5-a856258f2f51, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"01179f0b-1179-42f6-8696-e0d81685e5e7\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c065b747-2d62-4748-bd8f-b099bb56e9e6\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980921.8013043, length: 0.0971076488494873}
            changes:
            - table: *5
              row: ["01179f0b-1179-42f6-8696-e0d81685e5e7", basket]
              count: 1
            - table: *5
              row: [c065b747-2d62-4748-bd8f-b099bb56e9e6, basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *54
            fault: null
            steps: *27
            events: *55
            trace: *56
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d77d185d-768d-4b28-abf2-ce816d0f934b\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5272472d-704e-4799-8ea7-fba3243f3aca\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980921.5937183, length: 0.0875246524810791}
              changes:
              - table: *5
                row: ["5272472d-704e-4799-8ea7-fba3243f3aca", basket]
                count: 1
              - table: *5
                row: [d77d185d-768d-4b28-abf2-ce816d0f934b, basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/*, POST /checkout/plain/* of buyer 2], false]
    progress: &144 {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &88
        - *29
        - *30
        - *31
        - *11
        - &93 {slot: B, statement: *57, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *58, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: &89 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &90
        - *47
        - *48
        - *60
        - *61
        - *62
        - [{id: *63, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *64, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*65, 7]
        reached: 0
        exchanges: &91 [*37, &82 {slot: B, request: POST /checkout/plain/e2e51ac6-410c-4a2c-a488-38bae60df71b, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980922.4278378, length: 0.19321465492248535}
          changes: &83
          - *66
          - *67
          - *68
          - *69
          - *70
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &84
        - &113 {slot: B, statement: *57, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *72
        - *73
        - *74
        - &114 {slot: A, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *58, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *59, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &86
        - *76
        - *77
        - *78
        - *79
        - *80
        - [&196 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&197 {id: *35, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*81, 7]
        reached: 0
        exchanges: &87 [*82, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980922.0601857, length: 0.2557544708251953}
          changes: *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *84
          events: *85
          trace: *86
          reached: 0
          exchanges: *87
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980923.177622, length: 0.19306182861328125}
            changes: *83
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: *91
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980923.4647996, length: 0.18132424354553223}
            changes: *83
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: *91
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980924.8911173, length: 0.28734707832336426}
            changes: *83
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *92
            fault: null
            steps: &98
            - *29
            - *30
            - *31
            - *93
            - &102 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &103 {slot: B, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *11
            events: &99 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &100
            - *47
            - *48
            - *94
            - [&105 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&106 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&110 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - *95
            - &112 [*96, 7]
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980922.8724933, length: 0.2420487403869629}
              changes: &101
              - *66
              - *67
              - *68
              - *69
              - *97
              - *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *92
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980923.8374288, length: 0.3395392894744873}
              changes: *101
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          - plan: *92
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980924.3982296, length: 0.3708212375640869}
              changes: *101
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &166 {Window: [[race, 1], {opener: *34, unaffected: []}]}
      - Schedule:
          run:
            plan: &167 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *11
            - *93
            - *102
            - *103
            - *46
            events: &170 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace: &171
            - *47
            - *48
            - *60
            - [*104, 4]
            - [*105, 5]
            - [*106, 6]
            - &203 [*96, 3]
            - [*107, 7]
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980926.088714, length: 0.47107839584350586}
              changes: *101
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &172 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *108
            - *93
            - *102
            - *103
            - *46
            - *109
            - *11
            events: &175 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &176
            - *47
            - [*104, 2]
            - [*105, 3]
            - [*106, 4]
            - [*110, 5]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*111, 6]
            - *112
            reached: 1
            exchanges: *91
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980942.8537896, length: 0.5117433071136475}
              changes: *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &177 {order: [B, A], pauses: [*64], swaps_workers: false}
            fault: null
            steps:
            - *113
            - *72
            - *73
            - *114
            - &115 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &116 {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - *74
            events: &180 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace: &181
            - *76
            - *77
            - [&117 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&118 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&119 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&121 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&122 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &123 [&120 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *87
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980943.56933, length: 0.3522024154663086}
              changes: *101
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &182 {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *113
            - *72
            - *73
            - *74
            - *114
            - *115
            - *116
            - *75
            events: &185 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace: &186
            - *76
            - *77
            - *78
            - [*117, 4]
            - [*118, 5]
            - [*119, 6]
            - [*120, 3]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *87
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980944.1158395, length: 0.48120641708374023}
              changes: *101
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &187 {order: [B, A], pauses: [*63], swaps_workers: false}
            fault: null
            steps:
            - *113
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *58, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *114
            - *115
            - *116
            - *75
            - {slot: B, statement: *59, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: &188 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &189
            - *76
            - [*117, 2]
            - [*118, 3]
            - [*119, 4]
            - [*121, 5]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*122, 6]
            - *123
            reached: 1
            exchanges: *87
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980944.860068, length: 0.36185789108276367}
              changes: *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: &190
          was_tried: true
          traces: [[*34, [{file: server.py, line: 25, function: one, is_package: false}, &124 {file: server.py, line: 143, function: checkout, is_package: false}]], [*35, [&125 {file: server.py, line: 144, function: checkout, is_package: false}]]]
          naming_table: [[1062175547, *124], [586979730, *125]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Verified: {schedules: 6, errors: []}}]}
  - operations: [[POST /basket (last), POST /basket (last)], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *52
        trace: *53
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d9b42fb4-dde0-4359-949f-ef872166924a\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7d3cd7a2-2c37-4fe3-a038-53624023433b\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980928.0739377, length: 0.16897034645080566}
          changes:
          - table: *5
            row: ["7d3cd7a2-2c37-4fe3-a038-53624023433b", basket]
            count: 1
          - table: *5
            row: [d9b42fb4-dde0-4359-949f-ef872166924a, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"dbfc1fcd-c422-4e1e-99ce-563a0faaf2fd\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f00ea84a-e027-4b02-aeed-970be2e57dea\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980928.359316, length: 0.1069183349609375}
          changes:
          - table: *5
            row: [dbfc1fcd-c422-4e1e-99ce-563a0faaf2fd, basket]
            count: 1
          - table: *5
            row: [f00ea84a-e027-4b02-aeed-970be2e57dea, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"63cfb722-97c6-4548-b936-0bbd81cd90a9\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"095a431d-76e7-4232-b57d-777723051c79\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980928.931726, length: 0.2446761131286621}
            changes:
            - table: *5
              row: ["095a431d-76e7-4232-b57d-777723051c79", basket]
              count: 1
            - table: *5
              row: ["63cfb722-97c6-4548-b936-0bbd81cd90a9", basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *54
            fault: null
            steps: *27
            events: *55
            trace: *56
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"86d04e92-115c-439e-83e5-863e265cb3da\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"8728936f-d24a-43b2-b81f-5776070606c3\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980928.671092, length: 0.13122010231018066}
              changes:
              - table: *5
                row: ["86d04e92-115c-439e-83e5-863e265cb3da", basket]
                count: 1
              - table: *5
                row: ["8728936f-d24a-43b2-b81f-5776070606c3", basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/* (last), POST /checkout/plain/* (last)], false]
    progress: *126
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *127
        - *128
        - *129
        - *11
        - &140 {slot: B, statement: *130, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: *131
        trace: *132
        reached: 0
        exchanges: &143 [*133, {slot: B, request: POST /checkout/plain/e00893b1-44c4-4b96-be64-be6a5352d78a, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *50
        logs: {}
        state:
          clock: {start: 1798980929.5113146, length: 0.433790922164917}
          changes: *134
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: B, statement: *130, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &154 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *135, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &155 {slot: B, statement: *136, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *74
        - {slot: A, statement: *130, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: *137
        trace: *138
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/plain/e00893b1-44c4-4b96-be64-be6a5352d78a, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/plain/e00893b1-44c4-4b96-be64-be6a5352d78a, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *139
        logs: {}
        state:
          clock: {start: 1798980930.1194408, length: 0.3824317455291748}
          changes: *134
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *92
            fault: null
            steps:
            - *127
            - *128
            - *129
            - *140
            - *11
            - *46
            events: *141
            trace: *142
            reached: 1
            exchanges: *143
            endings: *50
            logs: {}
            state:
              clock: {start: 1798980930.664825, length: 0.4870469570159912}
              changes: *134
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /basket (last), POST /basket (last) of buyer 2], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *52
        trace: *53
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3dd30e36-bc95-49cf-b49e-047266beee95\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"572a10a9-35de-4711-ab0d-1b52b01efd79\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980932.3029227, length: 0.1889030933380127}
          changes:
          - table: *5
            row: ["3dd30e36-bc95-49cf-b49e-047266beee95", basket]
            count: 1
          - table: *5
            row: ["572a10a9-35de-4711-ab0d-1b52b01efd79", basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c797aa4b-1272-4b36-8a5a-431069b7fb3b\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"4bbba54e-0f50-43ba-a6d0-962333d5f78c\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980931.9766853, length: 0.1419992446899414}
          changes:
          - table: *5
            row: ["4bbba54e-0f50-43ba-a6d0-962333d5f78c", basket]
            count: 1
          - table: *5
            row: [c797aa4b-1272-4b36-8a5a-431069b7fb3b, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"bc9fcdb5-53ce-4342-b40f-6886768fb075\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"515b9515-ed96-431d-a66a-3a1c713df8e8\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980933.0123136, length: 0.17311501502990723}
            changes:
            - table: *5
              row: ["515b9515-ed96-431d-a66a-3a1c713df8e8", basket]
              count: 1
            - table: *5
              row: [bc9fcdb5-53ce-4342-b40f-6886768fb075, basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *54
            fault: null
            steps: *27
            events: *55
            trace: *56
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3a867b6d-d7fd-41c5-af17-b2e380fae5c1\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"53b167a6-a58f-4082-8f75-572ffcb30fc6\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980932.6097791, length: 0.17184686660766602}
              changes:
              - table: *5
                row: ["3a867b6d-d7fd-41c5-af17-b2e380fae5c1", basket]
                count: 1
              - table: *5
                row: ["53b167a6-a58f-4082-8f75-572ffcb30fc6", basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/* (last), POST /checkout/plain/* (last) of buyer 2], false]
    progress: *144
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &160
        - *127
        - *128
        - *129
        - *11
        - &162 {slot: B, statement: *145, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *146, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *147, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: *89
        trace: *90
        reached: 0
        exchanges: &161 [*133, &156 {slot: B, request: POST /checkout/plain/0cf358a0-91b6-47fc-801f-13b1bc90067d, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980934.0232637, length: 0.5306694507598877}
          changes: &157
          - *148
          - *149
          - *150
          - *151
          - *152
          - *153
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &158
        - &178 {slot: B, statement: *145, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *154
        - *155
        - *74
        - &179 {slot: A, statement: *130, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *146, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *147, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: *85
        trace: *86
        reached: 0
        exchanges: &159 [*156, *133]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980933.448967, length: 0.36855101585388184}
          changes: *157
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *158
          events: *85
          trace: *86
          reached: 0
          exchanges: *159
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980935.056431, length: 0.4644153118133545}
            changes: *157
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *160
          events: *89
          trace: *90
          reached: 0
          exchanges: *161
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980935.821501, length: 0.5680019855499268}
            changes: *157
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *92
            fault: null
            steps: &164
            - *127
            - *128
            - *129
            - *162
            - &168 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *135, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &169 {slot: B, statement: *136, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *11
            events: *99
            trace: *100
            reached: 1
            exchanges: *161
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980934.7537103, length: 0.15721583366394043}
              changes: &165
              - *148
              - *149
              - *150
              - *151
              - *152
              - *163
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *92
            fault: null
            steps: *164
            events: *99
            trace: *100
            reached: 1
            exchanges: *161
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980936.684166, length: 0.5172643661499023}
              changes: *165
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *166
      - Schedule:
          run:
            plan: *167
            fault: null
            steps:
            - *127
            - *128
            - *129
            - *11
            - *162
            - *168
            - *169
            - *46
            events: *170
            trace: *171
            reached: 1
            exchanges: *161
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980937.9459875, length: 0.6728432178497314}
              changes: *165
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *172
            fault: null
            steps:
            - *127
            - *173
            - *162
            - *168
            - *169
            - *46
            - *174
            - *11
            events: *175
            trace: *176
            reached: 1
            exchanges: *161
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980951.3708377, length: 0.25472092628479004}
              changes: *157
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *177
            fault: null
            steps:
            - *178
            - *154
            - *155
            - *179
            - &183 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *135, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &184 {slot: A, statement: *136, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - *74
            events: *180
            trace: *181
            reached: 1
            exchanges: *159
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980951.8368466, length: 0.3868558406829834}
              changes: *165
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *182
            fault: null
            steps:
            - *178
            - *154
            - *155
            - *74
            - *179
            - *183
            - *184
            - *75
            events: *185
            trace: *186
            reached: 1
            exchanges: *159
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980952.4043257, length: 0.2512519359588623}
              changes: *165
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *187
            fault: null
            steps:
            - *178
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *146, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *179
            - *183
            - *184
            - *75
            - {slot: B, statement: *147, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: *188
            trace: *189
            reached: 1
            exchanges: *159
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980952.8340526, length: 0.16956567764282227}
              changes: *157
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources: *190
        fix: Abandoned
  - operations: [[POST /checkout/plain/*, POST /basket], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &201
        - *29
        - *30
        - *31
        - *11
        - *191
        events: &204 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &205
        - *47
        - *48
        - *60
        - *61
        - [*192, 4]
        reached: 0
        exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7e01a633-84f5-408a-a321-8bf2a1531b01\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980941.3268986, length: 0.19406557083129883}
          changes:
          - *66
          - *67
          - table: *5
            row: ["7e01a633-84f5-408a-a321-8bf2a1531b01", basket]
            count: 1
          - *97
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &198
        - *193
        - {slot: A, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &206 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &199 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &200
        - *194
        - [*195, 1]
        - [*196, 2]
        - [*197, 3]
        - [*81, 4]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"33416c43-f96e-423c-8eb9-28303f5f47f7\""}, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980940.9622037, length: 0.2092595100402832}
          changes:
          - *66
          - *67
          - table: *5
            row: ["33416c43-f96e-423c-8eb9-28303f5f47f7", basket]
            count: 1
          - *97
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *198
          events: *199
          trace: *200
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9d3f8258-d660-42c6-a87c-25d72cbdcb8b\""}, *37]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980942.0363472, length: 0.23379230499267578}
            changes:
            - *66
            - *67
            - table: *5
              row: ["9d3f8258-d660-42c6-a87c-25d72cbdcb8b", basket]
              count: 1
            - *97
            - *71
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *167
            fault: null
            steps: *201
            events: &209 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &210
            - *47
            - *48
            - *60
            - [*202, 4]
            - *203
            reached: 1
            exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f2bce405-a143-4030-a94a-fee05ef8b597\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980941.7159417, length: 0.22209739685058594}
              changes:
              - *66
              - *67
              - table: *5
                row: [f2bce405-a143-4030-a94a-fee05ef8b597, basket]
                count: 1
              - *97
              - *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/* (last), POST /basket (last)], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &208
        - *127
        - *128
        - *129
        - *11
        - *191
        events: *204
        trace: *205
        reached: 0
        exchanges: [*133, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"46dcf9dd-ae48-48b6-bdb3-8a9a9d9545af\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980946.6541464, length: 0.20629668235778809}
          changes:
          - table: *5
            row: ["46dcf9dd-ae48-48b6-bdb3-8a9a9d9545af", basket]
            count: 1
          - *150
          - *151
          - *152
          - *163
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &207
        - *193
        - {slot: A, statement: *130, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *135, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *136, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *206
        events: *199
        trace: *200
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"43bd4fb2-5d92-4a0d-8d91-eee7ea0b2a95\""}, *133]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980946.352809, length: 0.1905994415283203}
          changes:
          - table: *5
            row: ["43bd4fb2-5d92-4a0d-8d91-eee7ea0b2a95", basket]
            count: 1
          - *150
          - *151
          - *152
          - *163
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *207
          events: *199
          trace: *200
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"72235f92-62f9-463a-9625-ae61ae5c4a88\""}, *133]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980947.3096724, length: 0.12769699096679688}
            changes:
            - table: *5
              row: ["72235f92-62f9-463a-9625-ae61ae5c4a88", basket]
              count: 1
            - *150
            - *151
            - *152
            - *163
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *167
            fault: null
            steps: *208
            events: *209
            trace: *210
            reached: 1
            exchanges: [*133, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9a345c28-2d0b-45db-b029-e46b1be13a7f\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980947.07788, length: 0.16814684867858887}
              changes:
              - table: *5
                row: ["9a345c28-2d0b-45db-b029-e46b1be13a7f", basket]
                count: 1
              - *150
              - *151
              - *152
              - *163
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/*, POST /basket (last)], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *201
        events: *204
        trace: *205
        reached: 0
        exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7e56f3ea-b5c0-483a-9b41-769d42be8b5e\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980948.4798882, length: 0.18597030639648438}
          changes:
          - *66
          - *67
          - table: *5
            row: ["7e56f3ea-b5c0-483a-9b41-769d42be8b5e", basket]
            count: 1
          - *97
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *198
        events: *199
        trace: *200
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e649408f-075c-4576-9bf7-6b7742a6a6f8\""}, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980948.1336627, length: 0.22770166397094727}
          changes:
          - *66
          - *67
          - table: *5
            row: [e649408f-075c-4576-9bf7-6b7742a6a6f8, basket]
            count: 1
          - *97
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *198
          events: *199
          trace: *200
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"bdcfd665-92ae-418e-87f8-ec3bb06deddf\""}, *37]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980949.1143386, length: 0.23513102531433105}
            changes:
            - *66
            - *67
            - table: *5
              row: [bdcfd665-92ae-418e-87f8-ec3bb06deddf, basket]
              count: 1
            - *97
            - *71
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *167
            fault: null
            steps: *201
            events: *209
            trace: *210
            reached: 1
            exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"0004bac7-ad74-423e-9a07-b9bb16b67c93\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980948.821464, length: 0.1805119514465332}
              changes:
              - table: *5
                row: ["0004bac7-ad74-423e-9a07-b9bb16b67c93", basket]
                count: 1
              - *66
              - *67
              - *97
              - *71
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/plain/* (last), POST /basket], false]
    progress: *51
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *208
        events: *204
        trace: *205
        reached: 0
        exchanges: [*133, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d8561a11-6cf5-40bb-be49-533f5bdbb41a\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980949.9258158, length: 0.19192123413085938}
          changes:
          - table: *5
            row: [d8561a11-6cf5-40bb-be49-533f5bdbb41a, basket]
            count: 1
          - *150
          - *151
          - *152
          - *163
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *207
        events: *199
        trace: *200
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c28d28da-23a0-4e23-9210-abc7fd2eaba6\""}, *133]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980949.6083477, length: 0.2120833396911621}
          changes:
          - table: *5
            row: [c28d28da-23a0-4e23-9210-abc7fd2eaba6, basket]
            count: 1
          - *150
          - *151
          - *152
          - *163
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *207
          events: *199
          trace: *200
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2446b512-a824-4322-8ef9-2cc494399486\""}, *133]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980950.7435215, length: 0.1715400218963623}
            changes:
            - table: *5
              row: ["2446b512-a824-4322-8ef9-2cc494399486", basket]
              count: 1
            - *150
            - *151
            - *152
            - *163
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *167
            fault: null
            steps: *208
            events: *209
            trace: *210
            reached: 1
            exchanges: [*133, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"bed5a7d2-fe8a-4e4d-88e8-2f88fe7ccf59\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980950.2624426, length: 0.3619959354400635}
              changes:
              - table: *5
                row: [bed5a7d2-fe8a-4e4d-88e8-2f88fe7ccf59, basket]
                count: 1
              - *150
              - *151
              - *152
              - *163
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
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
