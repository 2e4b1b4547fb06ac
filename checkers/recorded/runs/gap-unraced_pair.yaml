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
    requests: 4
    writing: 4
    merged: 0
    filtered: 0
    checked: [POST /basket, POST /checkout/locked/*, POST /basket (last), POST /checkout/locked/* (last)]
    left_out: []
    expired: []
    invalid_pairs: 4
    unraced_pairs: [{requests: [POST /checkout/locked/*, POST /checkout/locked/* (last)], is_gap: true}]
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/basket"
    headers: &1 [[host, !bytes "127.0.0.1:22099"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &8 [&14 {slot: A, statement: &15 {Sql: [[INSERT INTO messages (status) VALUES ('basket') RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: &9 [[{id: &16 {actor: A, label: 2453625360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"6a32c93e-469f-4581-9915-68d142b8a0bf\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &4 {name: messages, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: status, is_key: false, data_type: "", is_generated: false}], quoted: public.messages, is_view: false}, row: &5 ["6a32c93e-469f-4581-9915-68d142b8a0bf", basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/locked/6a32c93e-469f-4581-9915-68d142b8a0bf"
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
      - &27 {slot: A, statement: &30 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'6a32c93e-469f-4581-9915-68d142b8a0bf'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &28 {slot: A, statement: &10 {Sql: [[SELECT stock FROM products WHERE id = 2 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &37 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &29 {slot: A, statement: &38 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &12 [[{id: &31 {actor: A, label: 170167849, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &32 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &33 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &34 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&35 {slot: A, request: POST /checkout/locked/6a32c93e-469f-4581-9915-68d142b8a0bf, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &36
        - &80
          table: *4
          row: *5
          count: -1
        - &81
          table: *4
          row: ["6a32c93e-469f-4581-9915-68d142b8a0bf", bought]
          count: 1
        - &82
          table: &7
            name: products
            columns: [*6, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["2", "0", f]
          count: 1
        - &83
          table: *7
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
      steps: *8
      events: []
      trace: *9
      reached: 0
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *4, row: &13 ["9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4", basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/locked/9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4"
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
      - &55 {slot: A, statement: &58 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &56 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &63 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &57 {slot: A, statement: &64 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [&61 {slot: A, request: POST /checkout/locked/9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &62
        - &96
          table: *4
          row: *13
          count: -1
        - &97
          table: *4
          row: ["9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4", bought]
          count: 1
        - &98
          table: *7
          row: ["2", "-1", f]
          count: 1
        - &99
          table: *7
          row: ["2", "0", f]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /basket, POST /basket], false]
    progress: &48 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - *14
        - &75 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &50 [[{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&79 {id: &18 {actor: B, label: 2453625360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e424e637-b2b0-424c-a651-7e97be3eddaa\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a771bc2a-8dc7-40aa-815d-516500d5c1b1\""}]
        endings: &19 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798980917.271342, length: 0.05387759208679199}
          changes:
          - table: *4
            row: [a771bc2a-8dc7-40aa-815d-516500d5c1b1, basket]
            count: 1
          - table: *4
            row: [e424e637-b2b0-424c-a651-7e97be3eddaa, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [14383, 16253, 19296, 22985, 33481, 33687, 36093, 36405, 36541, 36551, 36587, 37397, 38581, 39375, 39477, 39579, 40021, 40195, 40393, 42723, 45169, 45927]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &84 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &24 [&85 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3b4c6225-9042-48f9-a774-b2f49001830d\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"205e06be-7635-4069-918a-6ff294745949\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980917.3732057, length: 0.07959413528442383}
          changes:
          - table: *4
            row: ["205e06be-7635-4069-918a-6ff294745949", basket]
            count: 1
          - table: *4
            row: ["3b4c6225-9042-48f9-a774-b2f49001830d", basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ff2f3232-eb91-41c3-bd43-b88cd7db34e3\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"58a1951b-d1eb-416d-8cb7-402fcff7c2c5\""}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980917.7567623, length: 0.09824848175048828}
            changes:
            - table: *4
              row: ["58a1951b-d1eb-416d-8cb7-402fcff7c2c5", basket]
              count: 1
            - table: *4
              row: [ff2f3232-eb91-41c3-bd43-b88cd7db34e3, basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps: *25
            events: &52 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &53 [[&92 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"93b87641-5cc4-4bef-a210-297b07471167\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"424bba63-e397-4ebe-92da-c84c7145103e\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980917.5615606, length: 0.10043883323669434}
              changes:
              - table: *4
                row: ["424bba63-e397-4ebe-92da-c84c7145103e", basket]
                count: 1
              - table: *4
                row: ["93b87641-5cc4-4bef-a210-297b07471167", basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/locked/*, POST /checkout/locked/*], false]
    progress: &54 {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps:
        - *27
        - *28
        - *29
        - *11
        - &43 {slot: B, statement: *30, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &39 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &60
        - &45 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &76 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &77 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &78 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &40 {actor: B, label: 170167849, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &41 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &46 [*35, {slot: B, request: POST /checkout/locked/6a32c93e-469f-4581-9915-68d142b8a0bf, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &47 {A: *17, B: &42 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798980918.0338378, length: 0.11687088012695312}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - {slot: B, statement: *30, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *37, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *30, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &67 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &68
        - [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: {actor: B, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&86 {id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&87 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/locked/6a32c93e-469f-4581-9915-68d142b8a0bf, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/locked/6a32c93e-469f-4581-9915-68d142b8a0bf, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &69 {A: *42, B: *17}
        logs: {}
        state:
          clock: {start: 1798980918.2024052, length: 0.21646571159362793}
          changes: *36
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &70 {order: [A, B], pauses: [*32], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - *43
            - *29
            - *11
            - *44
            events: &72 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &73
            - *45
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&93 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *46
            endings: *47
            logs: {}
            state:
              clock: {start: 1798980918.5465212, length: 0.2539405822753906}
              changes: *36
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /basket (last), POST /basket (last)], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps: *25
        events: *49
        trace: *50
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"26720f13-9774-4448-adce-8a700a8087bc\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7f4b5574-c06d-46bc-a122-21247e6ce680\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980919.924369, length: 0.11330604553222656}
          changes:
          - table: *4
            row: ["26720f13-9774-4448-adce-8a700a8087bc", basket]
            count: 1
          - table: *4
            row: ["7f4b5574-c06d-46bc-a122-21247e6ce680", basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f92ef189-225f-414b-8429-6b02bd0ae7f4\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d8362cac-d914-4ba5-903d-b4ed7a9a25a4\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980920.1364205, length: 0.07812738418579102}
          changes:
          - table: *4
            row: [d8362cac-d914-4ba5-903d-b4ed7a9a25a4, basket]
            count: 1
          - table: *4
            row: [f92ef189-225f-414b-8429-6b02bd0ae7f4, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"6c4d838c-1b57-47eb-b5fc-d89094adfda6\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"4b6b6372-8440-4d3d-8bdd-871e35c67239\""}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980920.5448575, length: 0.12896466255187988}
            changes:
            - table: *4
              row: ["4b6b6372-8440-4d3d-8bdd-871e35c67239", basket]
              count: 1
            - table: *4
              row: ["6c4d838c-1b57-47eb-b5fc-d89094adfda6", basket]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *51
            fault: null
            steps: *25
            events: *52
            trace: *53
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e62d4da2-a52f-4d56-a414-ee566a610d88\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"895565aa-0230-4b4b-8a2c-58f83e8b8fca\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980920.3122995, length: 0.11480975151062012}
              changes:
              - table: *4
                row: ["895565aa-0230-4b4b-8a2c-58f83e8b8fca", basket]
                count: 1
              - table: *4
                row: [e62d4da2-a52f-4d56-a414-ee566a610d88, basket]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/locked/* (last), POST /checkout/locked/* (last)], false]
    progress: *54
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps:
        - *55
        - *56
        - *57
        - *11
        - &71 {slot: B, statement: *58, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *44
        events: *59
        trace: *60
        reached: 0
        exchanges: &74 [*61, {slot: B, request: POST /checkout/locked/9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *47
        logs: {}
        state:
          clock: {start: 1798980920.920852, length: 0.24305438995361328}
          changes: *62
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - {slot: B, statement: *58, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *63, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *64, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *65
        - {slot: A, statement: *58, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *66
        events: *67
        trace: *68
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/locked/9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/locked/9d6623d8-7eca-4a7d-a5e4-b0c6293e25f4, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *69
        logs: {}
        state:
          clock: {start: 1798980921.2872684, length: 0.26763033866882324}
          changes: *62
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *70
            fault: null
            steps:
            - *55
            - *56
            - *71
            - *57
            - *11
            - *44
            events: *72
            trace: *73
            reached: 1
            exchanges: *74
            endings: *47
            logs: {}
            state:
              clock: {start: 1798980921.7148094, length: 0.3057899475097656}
              changes: *62
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /checkout/locked/*, POST /basket], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps: &91
        - *27
        - *28
        - *29
        - *11
        - *75
        events: &94 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &95
        - *45
        - *76
        - *77
        - *78
        - [*79, 4]
        reached: 0
        exchanges: [*35, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"782ca295-cd60-48fb-9b28-7a5743e2d7da\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980924.0958042, length: 0.3422996997833252}
          changes:
          - *80
          - *81
          - table: *4
            row: ["782ca295-cd60-48fb-9b28-7a5743e2d7da", basket]
            count: 1
          - *82
          - *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: &88
        - *84
        - {slot: A, statement: *30, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &100 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &89 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &90
        - *85
        - [*86, 1]
        - [{id: *32, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [*87, 4]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d2529052-b996-4bd7-af4c-b841789cc49b\""}, *35]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980923.7224064, length: 0.20133519172668457}
          changes:
          - *80
          - *81
          - table: *4
            row: [d2529052-b996-4bd7-af4c-b841789cc49b, basket]
            count: 1
          - *82
          - *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e4e3ee16-3d49-4ea5-950f-fcfaad5d298a\""}, *35]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980925.0561655, length: 0.16932344436645508}
            changes:
            - *80
            - *81
            - table: *4
              row: [e4e3ee16-3d49-4ea5-950f-fcfaad5d298a, basket]
              count: 1
            - *82
            - *83
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &102 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps: *91
            events: &104 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &105
            - *45
            - *76
            - *77
            - [*92, 4]
            - [*93, 3]
            reached: 1
            exchanges: [*35, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"20f1e2a8-be00-4d6e-9fc2-0f9d2c134199\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980924.657619, length: 0.23028779029846191}
              changes:
              - table: *4
                row: ["20f1e2a8-be00-4d6e-9fc2-0f9d2c134199", basket]
                count: 1
              - *80
              - *81
              - *82
              - *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/locked/* (last), POST /basket (last)], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps: &103
        - *55
        - *56
        - *57
        - *11
        - *75
        events: *94
        trace: *95
        reached: 0
        exchanges: [*61, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"07f1fcc3-6f80-4919-8920-d8bc509f4299\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980927.046174, length: 0.23561906814575195}
          changes:
          - table: *4
            row: ["07f1fcc3-6f80-4919-8920-d8bc509f4299", basket]
            count: 1
          - *96
          - *97
          - *98
          - *99
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: &101
        - *84
        - {slot: A, statement: *58, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *63, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *64, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *100
        events: *89
        trace: *90
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"86c529bb-6470-4dc2-883c-d8796d163965\""}, *61]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980926.5957448, length: 0.34979844093322754}
          changes:
          - table: *4
            row: ["86c529bb-6470-4dc2-883c-d8796d163965", basket]
            count: 1
          - *96
          - *97
          - *98
          - *99
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *101
          events: *89
          trace: *90
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"cdeea721-bba8-4892-a5d1-5148cfac01b1\""}, *61]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980927.9951885, length: 0.2741572856903076}
            changes:
            - *96
            - *97
            - table: *4
              row: [cdeea721-bba8-4892-a5d1-5148cfac01b1, basket]
              count: 1
            - *98
            - *99
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *102
            fault: null
            steps: *103
            events: *104
            trace: *105
            reached: 1
            exchanges: [*61, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"df1de1f1-ec8f-46ff-b462-e316070ba52e\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980927.5220985, length: 0.27649664878845215}
              changes:
              - *96
              - *97
              - table: *4
                row: [df1de1f1-ec8f-46ff-b462-e316070ba52e, basket]
                count: 1
              - *98
              - *99
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/locked/*, POST /basket (last)], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps: *91
        events: *94
        trace: *95
        reached: 0
        exchanges: [*35, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"471589c0-8de1-4d24-861b-e4a619a3aa0a\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980929.6127295, length: 0.2843940258026123}
          changes:
          - table: *4
            row: ["471589c0-8de1-4d24-861b-e4a619a3aa0a", basket]
            count: 1
          - *80
          - *81
          - *82
          - *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *88
        events: *89
        trace: *90
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7f466844-8888-4b24-a0aa-2654573bc6aa\""}, *35]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980929.1806655, length: 0.27466487884521484}
          changes:
          - *80
          - *81
          - table: *4
            row: ["7f466844-8888-4b24-a0aa-2654573bc6aa", basket]
            count: 1
          - *82
          - *83
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e0b8d7a0-a790-4dd3-8026-e77ac770dd72\""}, *35]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980930.5490553, length: 0.26796984672546387}
            changes:
            - *80
            - *81
            - table: *4
              row: [e0b8d7a0-a790-4dd3-8026-e77ac770dd72, basket]
              count: 1
            - *82
            - *83
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *102
            fault: null
            steps: *91
            events: *104
            trace: *105
            reached: 1
            exchanges: [*35, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f9896b59-be9d-4c49-b499-fa92996d1e14\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980930.0893762, length: 0.28258562088012695}
              changes:
              - *80
              - *81
              - table: *4
                row: [f9896b59-be9d-4c49-b499-fa92996d1e14, basket]
                count: 1
              - *82
              - *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /checkout/locked/* (last), POST /basket], false]
    progress: *48
    background_tables: []
    evidence:
      serial:
      - plan: *26
        fault: null
        steps: *103
        events: *94
        trace: *95
        reached: 0
        exchanges: [*61, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"cd86be68-c26e-46a9-b393-bf3a7c37b30e\""}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980931.6564956, length: 0.3091118335723877}
          changes:
          - *96
          - *97
          - table: *4
            row: [cd86be68-c26e-46a9-b393-bf3a7c37b30e, basket]
            count: 1
          - *98
          - *99
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *101
        events: *89
        trace: *90
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f57c8f04-52a9-49dc-958b-85d896a01ffd\""}, *61]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798980931.1724036, length: 0.3485453128814697}
          changes:
          - *96
          - *97
          - table: *4
            row: [f57c8f04-52a9-49dc-958b-85d896a01ffd, basket]
            count: 1
          - *98
          - *99
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *101
          events: *89
          trace: *90
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3d5b6ffb-2552-4ccd-89ba-7f7f7a79089a\""}, *61]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798980932.520506, length: 0.30550551414489746}
            changes:
            - table: *4
              row: ["3d5b6ffb-2552-4ccd-89ba-7f7f7a79089a", basket]
              count: 1
            - *96
            - *97
            - *98
            - *99
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *102
            fault: null
            steps: *103
            events: *104
            trace: *105
            reached: 1
            exchanges: [*61, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"6f1a25c7-d237-464b-81ea-26e4d465c6b3\""}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798980932.1372335, length: 0.2793138027191162}
              changes:
              - table: *4
                row: ["6f1a25c7-d237-464b-81ea-26e4d465c6b3", basket]
                count: 1
              - *96
              - *97
              - *98
              - *99
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
