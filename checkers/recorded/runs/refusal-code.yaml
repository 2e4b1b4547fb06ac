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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /buy/code], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/buy/code"
    headers: [[host, !bytes "127.0.0.1:20814"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &7 {Sql: [[INSERT INTO audit (event) VALUES ('buy'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &8 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &17 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &18 {Sql: [[UPDATE products SET stock = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &9 {actor: A, label: 2758506578, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &10 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /buy/code, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &14 {name: audit, columns: [&2 {name: id, is_key: true, data_type: "", is_generated: false}, {name: event, is_key: false, data_type: "", is_generated: false}], quoted: public.audit, is_view: false}, row: ["1", buy], count: 1}
        - &15
          table: &3
            name: products
            columns: [*2, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: is_liked, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "0", f]
          count: 1
        - &16
          table: *3
          row: ["1", "1", f]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /buy/code, POST /buy/code], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - *4
        - *5
        - *6
        - &29 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &19 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &27
        - &30 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &20 {actor: B, label: 2758506578, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &21 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &28 [*12, {slot: B, request: POST /buy/code, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 4001}"}]
        endings: &22 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798743922.4242013, length: 0.0418696403503418}
          changes:
          - {table: *14, row: ["3", buy], count: 1}
          - {table: *14, row: ["4", buy], count: 1}
          - *15
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [14761, 19826, 22787, 29256, 33579, 34469, 35587, 37403, 38533, 39057, 40675, 40835, 41865, 42333, 42717, 43617, 43897, 44321, 44633, 44759, 45057, 45589]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &40
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *17, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &42
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &43 [&33 {slot: B, request: POST /buy/code, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 0}"}, &49 {slot: A, request: POST /buy/code, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"success\": true, \"code\": 4001}"}]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798743922.493375, length: 0.04160261154174805}
          changes:
          - {table: *14, row: ["5", buy], count: 1}
          - {table: *14, row: ["6", buy], count: 1}
          - *15
          - *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *22
          logs: {}
          state:
            clock: {start: 1798743922.6432586, length: 0.04719185829162598}
            changes:
            - {table: *14, row: ["10", buy], count: 1}
            - {table: *14, row: ["9", buy], count: 1}
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *22
          logs: {}
          state:
            clock: {start: 1798743923.6150076, length: 0.041742801666259766}
            changes:
            - {table: *14, row: ["15", buy], count: 1}
            - {table: *14, row: ["16", buy], count: 1}
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &35
            - *4
            - *5
            - *6
            - *29
            - &44 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &37
            - *30
            - *31
            - [&46 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&47 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&48 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &38 [*12, *33]
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743922.56816, length: 0.041384220123291016}
              changes:
              - {table: *14, row: ["7", buy], count: 1}
              - {table: *14, row: ["8", buy], count: 1}
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743922.7535105, length: 0.05171918869018555}
              changes:
              - {table: *14, row: ["11", buy], count: 1}
              - {table: *14, row: ["12", buy], count: 1}
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743922.8355174, length: 0.04879021644592285}
              changes:
              - {table: *14, row: ["13", buy], count: 1}
              - {table: *14, row: ["14", buy], count: 1}
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *39
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *22
          logs: {}
          state:
            clock: {start: 1798743923.784491, length: 0.06387996673583984}
            changes:
            - {table: *14, row: ["19", buy], count: 1}
            - {table: *14, row: ["20", buy], count: 1}
            - *15
            - *16
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - {Window: [[race, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *44
            - *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *30
            - [*46, 2]
            - [*47, 3]
            - [*48, 4]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*49, *33]
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743923.8765306, length: 0.03846859931945801}
              changes:
              - {table: *14, row: ["21", buy], count: 1}
              - {table: *14, row: ["22", buy], count: 1}
              - *15
              - *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*10, [{file: server.py, line: 25, function: one, is_package: false}, &50 {file: server.py, line: 34, function: stock, is_package: false}, {file: server.py, line: 46, function: buy, is_package: false}]], [*11, [&51 {file: server.py, line: 48, function: buy, is_package: false}]]]
          naming_table: [[1062175547, *50], [586979730, *51]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
