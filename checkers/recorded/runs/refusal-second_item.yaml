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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /add_item], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/add_item"
    headers: [[host, !bytes "127.0.0.1:26463"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &8 {Sql: [[INSERT INTO carts VALUES (1) ON CONFLICT DO NOTHING, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &9 {Sql: [[SELECT id FROM carts FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &11 {Sql: [[INSERT INTO items DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &12 {Sql: [[SELECT count(*) FROM items, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &13 {actor: A, label: 2540364322, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &14 {actor: A, label: 2236271807, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &15 {actor: A, label: 4106291991, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &16 {actor: A, label: 3266553141, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&18 {slot: A, request: POST /add_item, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"count\": 1}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [&20 {table: {name: carts, columns: &2 [{name: id, is_key: true, data_type: "", is_generated: false}], quoted: public.carts, is_view: false}, row: ["1"], count: 1}, {table: &21 {name: items, columns: *2, quoted: public.items, is_view: false}, row: ["1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /add_item, POST /add_item], false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - *3
        - *4
        - *5
        - *6
        - *7
        - &42 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &24 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &40
        - &47 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &25 {actor: B, label: 2540364322, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &26 {actor: B, label: 2236271807, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &27 {actor: B, label: 4106291991, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &28 {actor: B, label: 3266553141, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &29 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &41 [*18, {slot: B, request: POST /add_item, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"count\": 2}"}]
        endings: &30 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798743933.4758394, length: 0.05526280403137207}
          changes: [*20, {table: *21, row: ["3"], count: 1}, {table: *21, row: ["4"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [12567, 17477, 20993, 24796, 33325, 33435, 34661, 34687, 35493, 36313, 37891, 37961, 38085, 39719, 40265, 40597, 41197, 41987, 42535, 42693, 44857, 45209]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &33
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &35
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &36 [&55 {slot: B, request: POST /add_item, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"count\": 1}"}, &54 {slot: A, request: POST /add_item, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"count\": 2}"}]
        endings: *30
        logs: {}
        state:
          clock: {start: 1798743933.5639153, length: 0.06767439842224121}
          changes: [*20, {table: *21, row: ["5"], count: 1}, {table: *21, row: ["6"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *30
          logs: {}
          state:
            clock: {start: 1798743933.8141086, length: 0.06293392181396484}
            changes: [*20, {table: *21, row: ["10"], count: 1}, {table: *21, row: ["9"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *30
          logs: {}
          state:
            clock: {start: 1798743933.91119, length: 0.07738828659057617}
            changes: [*20, {table: *21, row: ["11"], count: 1}, {table: *21, row: ["12"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *42
            - *43
            - *6
            - *7
            - *44
            - *45
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *47
            - *48
            - [&49 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&50 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&51 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&52 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&53 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *41
            endings: *30
            logs: {}
            state:
              clock: {start: 1798743933.6598172, length: 0.1127469539642334}
              changes: [*20, {table: *21, row: ["7"], count: 1}, {table: *21, row: ["8"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *42
            - *43
            - *44
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *5
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *24, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *47
            - [*49, 2]
            - [*50, 3]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*51, 7]
            - [*52, 8]
            - [*53, 9]
            reached: 1
            exchanges: [*54, *55]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798743934.1557887, length: 0.0519108772277832}
              changes: [*20, {table: *21, row: ["15"], count: 1}, {table: *21, row: ["16"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
