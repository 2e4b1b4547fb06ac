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
    checked: [POST /basket, POST /checkout/locked/*, POST /basket (last), POST /checkout/locked/* (last)]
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
    headers: &1 [[host, !bytes "127.0.0.1:12986"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f657afa1-013b-4057-a272-53d4c11059ab\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &5 {name: messages, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: status, is_key: false, data_type: "", is_generated: false}], quoted: public.messages, is_view: false}, row: &7 [f657afa1-013b-4057-a272-53d4c11059ab, basket], count: 1}]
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
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e20156e1-e9d8-4734-b058-753af49c2198\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &13 [e20156e1-e9d8-4734-b058-753af49c2198, basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/locked/f657afa1-013b-4057-a272-53d4c11059ab"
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
      - &29 {slot: A, statement: &32 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'f657afa1-013b-4057-a272-53d4c11059ab'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &30 {slot: A, statement: &10 {Sql: [[SELECT stock FROM products WHERE id = 2 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &39 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &31 {slot: A, statement: &40 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &12 [[{id: &33 {actor: A, label: 170167849, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &34 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &35 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &36 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&37 {slot: A, request: POST /checkout/locked/f657afa1-013b-4057-a272-53d4c11059ab, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &38
        - &68
          table: *5
          row: *7
          count: -1
        - &69
          table: *5
          row: [f657afa1-013b-4057-a272-53d4c11059ab, bought]
          count: 1
        - &167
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
    uri: "/checkout/locked/e20156e1-e9d8-4734-b058-753af49c2198"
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
      - {slot: A, statement: &56 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'e20156e1-e9d8-4734-b058-753af49c2198'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &85 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &57 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &87 {slot: A, statement: &58 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [{slot: A, request: POST /checkout/locked/e20156e1-e9d8-4734-b058-753af49c2198, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &66
          table: *5
          row: *13
          count: -1
        - &67
          table: *5
          row: [e20156e1-e9d8-4734-b058-753af49c2198, bought]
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
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c6777ce9-954c-477b-9b08-66417312b343\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &14 [c6777ce9-954c-477b-9b08-66417312b343, basket], count: 1}]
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
      exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"437be35c-9219-417e-b8ce-64b0c8a56b68\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *5, row: &15 ["437be35c-9219-417e-b8ce-64b0c8a56b68", basket], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/checkout/locked/c6777ce9-954c-477b-9b08-66417312b343"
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
      - &108 {slot: A, statement: &111 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'c6777ce9-954c-477b-9b08-66417312b343'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &109 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &116 {Rows: {columns: [stock], first: ["-1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &110 {slot: A, statement: &117 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [&114 {slot: A, request: POST /checkout/locked/c6777ce9-954c-477b-9b08-66417312b343, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &115
        - &133
          table: *5
          row: *14
          count: -1
        - &134
          table: *5
          row: [c6777ce9-954c-477b-9b08-66417312b343, bought]
          count: 1
        - &135
          table: *9
          row: ["2", "-1", f]
          count: -1
        - &180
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
    uri: "/checkout/locked/437be35c-9219-417e-b8ce-64b0c8a56b68"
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
      - {slot: A, statement: &126 {Sql: [[UPDATE messages SET status = 'bought' WHERE id = $1 AND status = 'basket', ["'437be35c-9219-417e-b8ce-64b0c8a56b68'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &143 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &127 {Rows: {columns: [stock], first: ["-2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &145 {slot: A, statement: &128 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["-3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *11
      events: []
      trace: *12
      reached: 0
      exchanges: [{slot: A, request: POST /checkout/locked/437be35c-9219-417e-b8ce-64b0c8a56b68, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &131
          table: *5
          row: *15
          count: -1
        - &132
          table: *5
          row: ["437be35c-9219-417e-b8ce-64b0c8a56b68", bought]
          count: 1
        - table: *9
          row: ["2", "-2", f]
          count: -1
        - &136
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
    progress: &50 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - *16
        - &165 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &52 [[{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&166 {id: &20 {actor: B, label: 2453625360, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a822b7fb-23ac-4da9-9398-d9f39ab50073\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a973a828-b211-4bcb-91de-4baacc78a9d8\""}]
        endings: &21 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798980920.4882483, length: 0.09277606010437012}
          changes:
          - table: *5
            row: [a822b7fb-23ac-4da9-9398-d9f39ab50073, basket]
            count: 1
          - table: *5
            row: [a973a828-b211-4bcb-91de-4baacc78a9d8, basket]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [14147, 20836, 24995, 26940, 34691, 35253, 35531, 36013, 37101, 37741, 39387, 39735, 42757, 43309, 43465, 44239, 44573, 44727, 44891, 45629, 46591, 46877]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &168 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &26 [&169 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9c94b25d-fdce-486d-9708-2ef58c378127\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7361dec6-1d18-4485-a14f-57f18c0e953c\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980920.694368, length: 0.16393375396728516}
          changes:
          - table: *5
            row: ["7361dec6-1d18-4485-a14f-57f18c0e953c", basket]
            count: 1
          - table: *5
            row: ["9c94b25d-fdce-486d-9708-2ef58c378127", basket]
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
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d0bab5b4-02e0-4b52-b8b8-b1092f182293\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"b89c1733-d8af-4fe8-9f8e-145a317b2b70\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980921.168247, length: 0.11119604110717773}
            changes:
            - table: *5
              row: [b89c1733-d8af-4fe8-9f8e-145a317b2b70, basket]
              count: 1
            - table: *5
              row: [d0bab5b4-02e0-4b52-b8b8-b1092f182293, basket]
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
            plan: &53 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: *27
            events: &54 [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: &55 [[&177 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"4d998838-50e1-45c3-9ac7-cde0efee5fd7\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"8496e664-631e-4f30-a339-874c7e4b2f63\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980920.9516098, length: 0.09719491004943848}
              changes:
              - table: *5
                row: ["4d998838-50e1-45c3-9ac7-cde0efee5fd7", basket]
                count: 1
              - table: *5
                row: ["8496e664-631e-4f30-a339-874c7e4b2f63", basket]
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
  - operations: [[POST /checkout/locked/*, POST /checkout/locked/*], false]
    progress: &107 {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        events: &112 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &113
        - &47 [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: *34, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &62 [{id: &42 {actor: B, label: 170167849, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&65 {id: &43 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &48 [*37, {slot: B, request: POST /checkout/locked/f657afa1-013b-4057-a272-53d4c11059ab, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &49 {A: *19, B: &44 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798980921.5131173, length: 0.2119607925415039}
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
        events: &118 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &119
        - &76 [{id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &77 [{id: &63 {actor: B, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &78 [{id: &64 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &79 [{id: *43, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &80 [&170 {id: *33, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [&81 {id: *36, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/locked/f657afa1-013b-4057-a272-53d4c11059ab, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/locked/f657afa1-013b-4057-a272-53d4c11059ab, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &120 {A: *44, B: *19}
        logs: {}
        state:
          clock: {start: 1798980921.8241255, length: 0.3403146266937256}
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
            plan: &84 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *45
            - *31
            - *11
            - *46
            events: &122 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &123
            - *47
            - &88 [&95 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &89 [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&90 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&91 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&97 {id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *48
            endings: *49
            logs: {}
            state:
              clock: {start: 1798980922.2680054, length: 0.30449819564819336}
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
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *51
        trace: *52
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2fa7c92a-31b9-45ef-8085-da787ed424d9\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f01ae39f-f580-44e1-9e09-0fd367108d90\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980923.2618783, length: 0.08109641075134277}
          changes:
          - table: *5
            row: ["2fa7c92a-31b9-45ef-8085-da787ed424d9", basket]
            count: 1
          - table: *5
            row: [f01ae39f-f580-44e1-9e09-0fd367108d90, basket]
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
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ac65e375-089f-4607-a2fc-14b9ac2091f3\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a6b0f93c-5113-4796-bca1-2fa7ceb5133f\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980923.102381, length: 0.09541988372802734}
          changes:
          - table: *5
            row: [a6b0f93c-5113-4796-bca1-2fa7ceb5133f, basket]
            count: 1
          - table: *5
            row: [ac65e375-089f-4607-a2fc-14b9ac2091f3, basket]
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
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a204d39f-5fd8-4a3f-99eb-9c121a6a27c3\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5b0abfd4-2ba6-4e46-b1ee-db874d5e4fb7\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980923.5786772, length: 0.07943344116210938}
            changes:
            - table: *5
              row: ["5b0abfd4-2ba6-4e46-b1ee-db874d5e4fb7", basket]
              count: 1
            - table: *5
              row: [a204d39f-5fd8-4a3f-99eb-9c121a6a27c3, basket]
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
            plan: *53
            fault: null
            steps: *27
            events: *54
            trace: *55
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5b67bb08-a31c-4fc6-8747-775e3ffa3b16\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9e3d5fc5-c88e-426e-9066-e261b4b594f4\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980923.4334378, length: 0.09840631484985352}
              changes:
              - table: *5
                row: ["5b67bb08-a31c-4fc6-8747-775e3ffa3b16", basket]
                count: 1
              - table: *5
                row: ["9e3d5fc5-c88e-426e-9066-e261b4b594f4", basket]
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
  - operations: [[POST /checkout/locked/*, POST /checkout/locked/* of buyer 2], false]
    progress: &125 {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &86 {slot: B, statement: *56, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &94 {slot: B, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: &129 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &130
        - *47
        - *59
        - *60
        - *61
        - *62
        - [{id: *63, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *64, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*65, 7]
        reached: 0
        exchanges: &92 [*37, &82 {slot: B, request: POST /checkout/locked/e20156e1-e9d8-4734-b058-753af49c2198, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980924.5204442, length: 0.4018700122833252}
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
        steps:
        - &98 {slot: B, statement: *56, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *72
        - *73
        - *74
        - &99 {slot: A, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &101 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &102 {slot: A, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: &139 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &140
        - *76
        - *77
        - *78
        - *79
        - *80
        - [&171 {id: *34, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&172 {id: *35, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [*81, 7]
        reached: 0
        exchanges: &100 [*82, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980923.9043071, length: 0.3853271007537842}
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
      - Schedule:
          run:
            plan: *84
            fault: null
            steps:
            - *29
            - *85
            - *86
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *87
            - *11
            events: &146 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &147
            - *47
            - *88
            - [&96 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - *89
            - [*90, 6]
            - [*91, 7]
            reached: 1
            exchanges: *92
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980925.1119337, length: 0.22375845909118652}
              changes: *83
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
      - Schedule:
          run:
            plan: &149 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *86
            - *93
            - *11
            - *94
            - *46
            events: &152 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &153
            - *47
            - *59
            - [*95, 3]
            - [*96, 4]
            - [*90, 2]
            - [*91, 5]
            - [{id: *64, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [*97, 7]
            reached: 1
            exchanges: *92
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980925.5338447, length: 0.442554235458374}
              changes: *83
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
          count: 2
      - Schedule:
          run:
            plan: &154 {order: [B, A], pauses: [*63], swaps_workers: false}
            fault: null
            steps:
            - *98
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *57, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *99
            - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: B, statement: *58, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: &157 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &158
            - *76
            - [&103 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&104 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&105 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&106 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *100
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980927.8202567, length: 0.3090341091156006}
              changes: *83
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
            plan: &160 {order: [B, A], pauses: [*64], swaps_workers: false}
            fault: null
            steps:
            - *98
            - *72
            - *73
            - *99
            - *101
            - *74
            - *102
            - *75
            events: &163 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &164
            - *76
            - *77
            - [*103, 3]
            - [*104, 4]
            - [*105, 2]
            - [*106, 5]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *100
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980928.3024514, length: 0.4991884231567383}
              changes: *83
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
          count: 2
    follow_ups: []
  - operations: [[POST /basket (last), POST /basket (last)], false]
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *51
        trace: *52
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d2c7a24d-f5d3-45b2-bb3e-6319b64e80f4\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ae0941da-4d93-4247-a316-9f892fc0914c\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980929.6484232, length: 0.23121404647827148}
          changes:
          - table: *5
            row: [ae0941da-4d93-4247-a316-9f892fc0914c, basket]
            count: 1
          - table: *5
            row: [d2c7a24d-f5d3-45b2-bb3e-6319b64e80f4, basket]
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
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"20616d93-88d5-48fc-9851-6a1264f6524e\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"141e73b3-0226-43f8-987e-900d61a4cf6d\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980930.008627, length: 0.20132660865783691}
          changes:
          - table: *5
            row: ["141e73b3-0226-43f8-987e-900d61a4cf6d", basket]
            count: 1
          - table: *5
            row: ["20616d93-88d5-48fc-9851-6a1264f6524e", basket]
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
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f45d1d23-e4eb-4a44-aa99-bdd2fe7a6a1e\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"92184de8-dce2-4e8d-a33c-0a40b0c9c1eb\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980930.7529435, length: 0.1442885398864746}
            changes:
            - table: *5
              row: ["92184de8-dce2-4e8d-a33c-0a40b0c9c1eb", basket]
              count: 1
            - table: *5
              row: [f45d1d23-e4eb-4a44-aa99-bdd2fe7a6a1e, basket]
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
            plan: *53
            fault: null
            steps: *27
            events: *54
            trace: *55
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ec644ba8-5d1a-489b-9843-e56789c78365\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c3e5135f-423c-4b90-9de0-0d0814792cd8\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980930.4011228, length: 0.18777084350585938}
              changes:
              - table: *5
                row: [c3e5135f-423c-4b90-9de0-0d0814792cd8, basket]
                count: 1
              - table: *5
                row: [ec644ba8-5d1a-489b-9843-e56789c78365, basket]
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
  - operations: [[POST /checkout/locked/* (last), POST /checkout/locked/* (last)], false]
    progress: *107
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *108
        - *109
        - *110
        - *11
        - &121 {slot: B, statement: *111, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: *112
        trace: *113
        reached: 0
        exchanges: &124 [*114, {slot: B, request: POST /checkout/locked/c6777ce9-954c-477b-9b08-66417312b343, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *49
        logs: {}
        state:
          clock: {start: 1798980931.2030292, length: 0.36612868309020996}
          changes: *115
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
        - {slot: B, statement: *111, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &137 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *116, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &138 {slot: B, statement: *117, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *74
        - {slot: A, statement: *111, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *41, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: *118
        trace: *119
        reached: 0
        exchanges: [{slot: B, request: POST /checkout/locked/c6777ce9-954c-477b-9b08-66417312b343, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /checkout/locked/c6777ce9-954c-477b-9b08-66417312b343, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *120
        logs: {}
        state:
          clock: {start: 1798980931.724899, length: 0.26096463203430176}
          changes: *115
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
            plan: *84
            fault: null
            steps:
            - *108
            - *109
            - *121
            - *110
            - *11
            - *46
            events: *122
            trace: *123
            reached: 1
            exchanges: *124
            endings: *49
            logs: {}
            state:
              clock: {start: 1798980932.2290332, length: 0.5583672523498535}
              changes: *115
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
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *27
        events: *51
        trace: *52
        reached: 0
        exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2861afb4-363d-45a6-8c4c-d82aee29ca8c\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"8e8fdb72-b999-48b9-ad34-03ff2776a5ea\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980934.0303245, length: 0.1640183925628662}
          changes:
          - table: *5
            row: ["2861afb4-363d-45a6-8c4c-d82aee29ca8c", basket]
            count: 1
          - table: *5
            row: ["8e8fdb72-b999-48b9-ad34-03ff2776a5ea", basket]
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
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"31ffe0c5-4c68-4382-a5c9-18cd2613e749\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a1594a4e-4590-43ac-a0b2-3d7b341dfc5a\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980933.7197523, length: 0.16975927352905273}
          changes:
          - table: *5
            row: ["31ffe0c5-4c68-4382-a5c9-18cd2613e749", basket]
            count: 1
          - table: *5
            row: [a1594a4e-4590-43ac-a0b2-3d7b341dfc5a, basket]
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
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3d5fce21-4b23-4763-9739-a30f74042d16\""}, {slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f1a5fd57-7cb5-414e-aa21-052d78146bc7\""}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980934.3371267, length: 0.11826586723327637}
            changes:
            - table: *5
              row: ["3d5fce21-4b23-4763-9739-a30f74042d16", basket]
              count: 1
            - table: *5
              row: [f1a5fd57-7cb5-414e-aa21-052d78146bc7, basket]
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
            plan: *53
            fault: null
            steps: *27
            events: *54
            trace: *55
            reached: 1
            exchanges: [{slot: A, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"80c83f03-a1f1-4e99-9a58-1e3a256f9b4f\""}, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e8f41e05-5d3b-43a9-80d1-5deae6558e07\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980934.260151, length: 0.052965641021728516}
              changes:
              - table: *5
                row: ["80c83f03-a1f1-4e99-9a58-1e3a256f9b4f", basket]
                count: 1
              - table: *5
                row: [e8f41e05-5d3b-43a9-80d1-5deae6558e07, basket]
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
  - operations: [[POST /checkout/locked/* (last), POST /checkout/locked/* (last) of buyer 2], false]
    progress: *125
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps:
        - *108
        - *109
        - *110
        - *11
        - &144 {slot: B, statement: *126, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &150 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *127, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &151 {slot: B, statement: *128, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        events: *129
        trace: *130
        reached: 0
        exchanges: &148 [*114, &141 {slot: B, request: POST /checkout/locked/437be35c-9219-417e-b8ce-64b0c8a56b68, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980935.111679, length: 0.5880913734436035}
          changes: &142
          - *131
          - *132
          - *133
          - *134
          - *135
          - *136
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
        - &155 {slot: B, statement: *126, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *137
        - *138
        - *74
        - &156 {slot: A, statement: *111, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &161 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *127, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &162 {slot: A, statement: *128, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: *139
        trace: *140
        reached: 0
        exchanges: &159 [*141, *114]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980934.7211578, length: 0.1952192783355713}
          changes: *142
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
            plan: *84
            fault: null
            steps:
            - *108
            - *143
            - *144
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *116, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *117, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *145
            - *11
            events: *146
            trace: *147
            reached: 1
            exchanges: *148
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980935.9531622, length: 0.5970556735992432}
              changes: *142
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
      - Schedule:
          run:
            plan: *149
            fault: null
            steps:
            - *108
            - *109
            - *110
            - *144
            - *150
            - *11
            - *151
            - *46
            events: *152
            trace: *153
            reached: 1
            exchanges: *148
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980936.83581, length: 0.5979814529418945}
              changes: *142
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
          count: 2
      - Schedule:
          run:
            plan: *154
            fault: null
            steps:
            - *155
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *127, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *156
            - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *116, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *117, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: B, statement: *128, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: *157
            trace: *158
            reached: 1
            exchanges: *159
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980943.2604003, length: 0.4634990692138672}
              changes: *142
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
            plan: *160
            fault: null
            steps:
            - *155
            - *137
            - *138
            - *156
            - *161
            - *74
            - *162
            - *75
            events: *163
            trace: *164
            reached: 1
            exchanges: *159
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980943.9022677, length: 0.40804004669189453}
              changes: *142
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
          count: 2
    follow_ups: []
  - operations: [[POST /checkout/locked/*, POST /basket], false]
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &176
        - *29
        - *30
        - *31
        - *11
        - *165
        events: &178 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &179
        - *47
        - *59
        - *60
        - *61
        - [*166, 4]
        reached: 0
        exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2178431b-d0ea-48fa-b04b-e68fe17153da\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980940.320386, length: 0.26264166831970215}
          changes:
          - table: *5
            row: ["2178431b-d0ea-48fa-b04b-e68fe17153da", basket]
            count: 1
          - *68
          - *69
          - *167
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
        steps: &173
        - *168
        - {slot: A, statement: *32, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *40, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &181 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &174 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &175
        - *169
        - [*170, 1]
        - [*171, 2]
        - [*172, 3]
        - [*81, 4]
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a1096026-cfc0-4083-94fe-1ca150e96e64\""}, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980939.9471705, length: 0.2147197723388672}
          changes:
          - table: *5
            row: [a1096026-cfc0-4083-94fe-1ca150e96e64, basket]
            count: 1
          - *68
          - *69
          - *167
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
          steps: *173
          events: *174
          trace: *175
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"668564e4-74ae-4651-b572-0ce8ebd20990\""}, *37]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980940.9909217, length: 0.206953763961792}
            changes:
            - table: *5
              row: ["668564e4-74ae-4651-b572-0ce8ebd20990", basket]
              count: 1
            - *68
            - *69
            - *167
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
            plan: &183 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps: *176
            events: &185 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &186
            - *47
            - *59
            - *60
            - [*177, 4]
            - [*91, 3]
            reached: 1
            exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"644c77bf-0cec-41e5-9f99-07eca5057b5c\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980940.6963842, length: 0.1536870002746582}
              changes:
              - table: *5
                row: ["644c77bf-0cec-41e5-9f99-07eca5057b5c", basket]
                count: 1
              - *68
              - *69
              - *167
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
  - operations: [[POST /checkout/locked/* (last), POST /basket (last)], false]
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &184
        - *108
        - *109
        - *110
        - *11
        - *165
        events: *178
        trace: *179
        reached: 0
        exchanges: [*114, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"6ae5b108-52cc-4236-b209-1e8ed0815642\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980945.3400035, length: 0.15337204933166504}
          changes:
          - table: *5
            row: ["6ae5b108-52cc-4236-b209-1e8ed0815642", basket]
            count: 1
          - *133
          - *134
          - *135
          - *180
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: &182
        - *168
        - {slot: A, statement: *111, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *116, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *117, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *181
        events: *174
        trace: *175
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"0b682707-6104-4cc2-8cc7-3cc0db3776f8\""}, *114]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980944.9717298, length: 0.22679758071899414}
          changes:
          - table: *5
            row: ["0b682707-6104-4cc2-8cc7-3cc0db3776f8", basket]
            count: 1
          - *133
          - *134
          - *135
          - *180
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
          steps: *182
          events: *174
          trace: *175
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3780bc85-be6e-4d8b-b1f0-cb1d0f3b4479\""}, *114]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980945.9762957, length: 0.2619149684906006}
            changes:
            - table: *5
              row: ["3780bc85-be6e-4d8b-b1f0-cb1d0f3b4479", basket]
              count: 1
            - *133
            - *134
            - *135
            - *180
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *183
            fault: null
            steps: *184
            events: *185
            trace: *186
            reached: 1
            exchanges: [*114, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"23d74f00-3264-44c8-a308-f59af7973db7\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980945.6806936, length: 0.16576695442199707}
              changes:
              - table: *5
                row: ["23d74f00-3264-44c8-a308-f59af7973db7", basket]
                count: 1
              - *133
              - *134
              - *135
              - *180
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
  - operations: [[POST /checkout/locked/*, POST /basket (last)], false]
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *176
        events: *178
        trace: *179
        reached: 0
        exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"2884f539-d099-40b0-b2ae-37fa9f4a8192\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980947.179701, length: 0.22472906112670898}
          changes:
          - table: *5
            row: ["2884f539-d099-40b0-b2ae-37fa9f4a8192", basket]
            count: 1
          - *68
          - *69
          - *167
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
        steps: *173
        events: *174
        trace: *175
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"02df1466-b3b6-4187-bc0d-9a3b98adeeb2\""}, *37]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980946.9125764, length: 0.1700303554534912}
          changes:
          - table: *5
            row: ["02df1466-b3b6-4187-bc0d-9a3b98adeeb2", basket]
            count: 1
          - *68
          - *69
          - *167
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
          steps: *173
          events: *174
          trace: *175
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"abcb7947-6c12-48a7-b57d-c27d0310f7a5\""}, *37]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980947.8197281, length: 0.1671285629272461}
            changes:
            - table: *5
              row: [abcb7947-6c12-48a7-b57d-c27d0310f7a5, basket]
              count: 1
            - *68
            - *69
            - *167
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
            plan: *183
            fault: null
            steps: *176
            events: *185
            trace: *186
            reached: 1
            exchanges: [*37, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"0e9088e9-3c98-4665-896f-35298591e6a4\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980947.585528, length: 0.1450939178466797}
              changes:
              - table: *5
                row: ["0e9088e9-3c98-4665-896f-35298591e6a4", basket]
                count: 1
              - *68
              - *69
              - *167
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
  - operations: [[POST /checkout/locked/* (last), POST /basket], false]
    progress: *50
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: *184
        events: *178
        trace: *179
        reached: 0
        exchanges: [*114, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ed7e1556-fa23-4307-a0cd-4eb804440f07\""}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980948.6067553, length: 0.16247868537902832}
          changes:
          - *133
          - *134
          - table: *5
            row: [ed7e1556-fa23-4307-a0cd-4eb804440f07, basket]
            count: 1
          - *135
          - *180
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *182
        events: *174
        trace: *175
        reached: 0
        exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"6fa3ec5c-9ed0-41f0-acc1-f9e72121bf76\""}, *114]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798980948.2264633, length: 0.24351930618286133}
          changes:
          - table: *5
            row: ["6fa3ec5c-9ed0-41f0-acc1-f9e72121bf76", basket]
            count: 1
          - *133
          - *134
          - *135
          - *180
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
          steps: *182
          events: *174
          trace: *175
          reached: 0
          exchanges: [{slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"221a550e-27d8-49b8-902c-2e5a8e37469c\""}, *114]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798980949.2516167, length: 0.19032025337219238}
            changes:
            - table: *5
              row: ["221a550e-27d8-49b8-902c-2e5a8e37469c", basket]
              count: 1
            - *133
            - *134
            - *135
            - *180
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *183
            fault: null
            steps: *184
            events: *185
            trace: *186
            reached: 1
            exchanges: [*114, {slot: B, request: POST /basket, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"c240f4a5-aca9-414d-8a4c-6461482c9f14\""}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798980948.9491334, length: 0.16272282600402832}
              changes:
              - table: *5
                row: [c240f4a5-aca9-414d-8a4c-6461482c9f14, basket]
                count: 1
              - *133
              - *134
              - *135
              - *180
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
