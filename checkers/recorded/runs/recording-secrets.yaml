Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
  recording: {requests: 2, writing: 1, merged: 0, filtered: 0, checked: [POST /audit], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:17189"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/audit"
    headers: [[host, !bytes "127.0.0.1:17189"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &3 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM audit WHERE password = $1, ["'correct-horse'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &11 {Sql: [['INSERT INTO audit (password, cookie, header) VALUES ($1, $2, $3)', ["'correct-horse'", "'eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODk\u2026'", 'NULL']]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 2814657960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /audit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &9
            name: audit
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: password, is_key: false, data_type: "", is_generated: false}, {name: cookie, is_key: false, data_type: "", is_generated: false}, {name: header, is_key: false, data_type: "", is_generated: false}]
            quoted: public.audit
            is_view: false
          row: ["1", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /audit, POST /audit], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &21 [&24 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &14 {actor: B, label: 2814657960, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [*8, {slot: B, request: POST /audit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745555.5018487, length: 0.3563809394836426}
          changes:
          - table: *9
            row: ["3", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [14950, 20738, 21244, 29140, 33013, 34501, 34773, 35193, 36439, 37435, 37495, 38879, 42381, 42701, 43749, 44223, 44341, 44579, 44905, 45367, 45947, 45975]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &25 {actor: B, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&26 {slot: B, request: POST /audit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /audit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798745555.8891642, length: 0.2795851230621338}
          changes:
          - table: *9
            row: ["4", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745556.603169, length: 0.49293088912963867}
            changes:
            - table: *9
              row: ["7", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745558.865025, length: 0.45548295974731445}
            changes:
            - table: *9
              row: ["12", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &28
            - *3
            - *4
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &29 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &30 [*24, [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &31 [*8, *26]
            endings: &32 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798745556.2366338, length: 0.2714059352874756}
              changes:
              - table: *9
                row: ["5", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              - table: *9
                row: ["6", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps: *28
            events: *29
            trace: *30
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745557.2574492, length: 0.6072630882263184}
              changes:
              - table: *9
                row: ["8", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              - table: *9
                row: ["9", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          - plan: *27
            fault: null
            steps: *28
            events: *29
            trace: *30
            reached: 1
            exchanges: *31
            endings: *32
            logs: {}
            state:
              clock: {start: 1798745557.944919, length: 0.8485891819000244}
              changes:
              - table: *9
                row: ["10", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              - table: *9
                row: ["11", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI0ODkwYjFiMDJmNjQ4NDc2YWNiMjhmMmJmOTBlODlmNyIsICJleHAiOiAxNzk4NzQ5MTQ4LjA2NDkwNjZ9.RAT8oSqs2z0uR8dAeyvx4ev7FWBGj_B02GyomDHv4Qg, null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *6, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*6, [&33 {file: shop.py, line: 91, function: sql, is_package: false}, &35 {file: shop.py, line: 382, function: post_audit, is_package: false}, &34 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*7, [*33, &36 {file: shop.py, line: 384, function: post_audit, is_package: false}, *34]]]
          naming_table: [[2814657960, *35], [2815619394, *36]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
