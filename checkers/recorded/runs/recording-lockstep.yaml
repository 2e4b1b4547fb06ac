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
  recording: {requests: 4, writing: 1, merged: 0, filtered: 0, checked: [POST /reserve], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: &1 [[host, !bytes "127.0.0.1:23722"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &3 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run: &2
      plan: &4 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: []
      events: []
      trace: []
      reached: 0
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state: &13 {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/login"
    headers: *1
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run: *2
  - method: POST
    uri: "/reserve"
    headers: [[host, !bytes "127.0.0.1:23722"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICIxOTMwMjk2YTBkNDNkMzhjZjRmZjY2MGVjMmFkOTkyZSIsICJleHAiOiAxNzk4NzQ5MTI4LjAzOTE4MDN9.dsrJm2ZNfBN2lgVcKQQpXYRnCG6_Kvx3n-1ECmByTmQ'], [content-length, [51, 52]], *3]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *4
      fault: null
      steps:
      - &14 {slot: A, statement: &18 {Sql: [[SELECT name FROM users WHERE name = $1 FOR UPDATE, ["'buyer1'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [name], first: ["'buyer1'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &15 {slot: A, statement: &8 {Sql: [[SELECT stock FROM products WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &28 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &16 {slot: A, statement: &29 {Sql: [[UPDATE products SET stock = stock - 1 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &17 {slot: A, statement: &30 {Sql: [[UPDATE users SET reserved = reserved + 1 WHERE name = $1, ["'buyer1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - &10 [{id: &21 {actor: A, label: 3144987316, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - &11 [{id: &22 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &23 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &24 {actor: A, label: 915144159, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [&12 {id: &25 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&26 {slot: A, request: POST /reserve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &27
        - &61 {table: &6 {name: products, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["2", "0"], count: 1}
        - &62 {table: *6, row: ["2", "1"], count: -1}
        - &74 {table: &7 {name: users, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: reserved, is_key: false, data_type: "", is_generated: false}], quoted: public.users, is_view: false}, row: [buyer1, "0"], count: -1}
        - &75 {table: *7, row: [buyer1, "1"], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/reserve"
    headers: [[host, !bytes "127.0.0.1:23722"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIyIiwgImp0aSI6ICI5YTM4ODIyNGIzYzU2YzNmMzk1ZDU2Zjc5MzVkMTQzMiIsICJleHAiOiAxNzk4NzQ5MTI4LjMxMzQ3MDF9.5orHH63ta9puTP1pa0LxOd_5xSHVBvWkfj4FUKFgvgs'], [content-length, [51, 52]], *3]
    body: !bytes 'name=buyer2&password=correct-horse'
    is_partner: true
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *4
      fault: null
      steps:
      - {slot: A, statement: &46 {Sql: [[SELECT name FROM users WHERE name = $1 FOR UPDATE, ["'buyer2'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &47 {Rows: {columns: [name], first: ["'buyer2'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *9
      events: []
      trace: [*10, *11, [*12, 2]]
      reached: 0
      exchanges: [&34 {slot: A, request: POST /reserve, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: *13
  pairs:
  - operations: [[POST /reserve, POST /reserve], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [1, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &45 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *14
        - *15
        - *16
        - *17
        - *9
        - &38 {slot: B, statement: *18, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &49
        - &41 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &42 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &87 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &31 {actor: B, label: 3144987316, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &32 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &43 [*26, {slot: B, request: POST /reserve, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &44 {A: &36 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &35 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745537.1991713, length: 0.5323452949523926}
          changes: *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &37 [18649, 19284, 20704, 27944, 32917, 33009, 33771, 34313, 35143, 35147, 35649, 36317, 37269, 37589, 37927, 39639, 40669, 40877, 41393, 41523, 42241, 45409]
          delay_queues: []
          has_unread_keys: false
      - plan: &50 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *18, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *29, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *30, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *18, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &58
        - [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &68 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &69 {actor: B, label: 915144159, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &59 [&73 {slot: B, request: POST /reserve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *34]
        endings: &60 {A: *35, B: *36}
        logs: {}
        state:
          clock: {start: 1798745537.7745054, length: 0.6620125770568848}
          changes: *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &64 {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *14
            - *15
            - *16
            - *38
            - *17
            - *9
            - *39
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *41
            - *42
            - &67 [&88 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &70 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&71 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&72 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [&91 {id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *43
            endings: *44
            logs: {}
            state:
              clock: {start: 1798745538.5460591, length: 0.7668137550354004}
              changes: *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /reserve, POST /reserve of buyer 2], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [5, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *45
        fault: null
        steps: &63
        - *14
        - *15
        - *16
        - *17
        - *9
        - &65 {slot: B, statement: *46, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *47, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *39
        - *40
        events: *48
        trace: *49
        reached: 0
        exchanges: *43
        endings: *44
        logs: {}
        state:
          clock: {start: 1798745540.8478646, length: 0.42584991455078125}
          changes: *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      - plan: *50
        fault: null
        steps: &92
        - {slot: B, statement: *46, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *47, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *51
        - *52
        - {slot: B, statement: &66 {Sql: [[UPDATE users SET reserved = reserved + 1 WHERE name = $1, ["'buyer2'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *53
        - *54
        - *55
        - *56
        events: *57
        trace: *58
        reached: 0
        exchanges: *59
        endings: *60
        logs: {}
        state:
          clock: {start: 1798745540.1057925, length: 0.6178379058837891}
          changes: &93
          - *61
          - *62
          - &76 {table: *7, row: [buyer2, "0"], count: -1}
          - &77 {table: *7, row: [buyer2, "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *37
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *45
          fault: null
          steps: *63
          events: *48
          trace: *49
          reached: 0
          exchanges: *43
          endings: *44
          logs: {}
          state:
            clock: {start: 1798745543.934451, length: 0.4541471004486084}
            changes: *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *64
            fault: null
            steps: &78
            - *14
            - *15
            - *16
            - *65
            - &84 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *29, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: B, statement: *66, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *17
            - *9
            events: &79 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &80
            - *41
            - *42
            - *67
            - [&89 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&90 {id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - *70
            - [*71, 8]
            - [*72, 9]
            reached: 1
            exchanges: &81 [*26, *73]
            endings: &82 {A: *36, B: *36}
            logs: {}
            state:
              clock: {start: 1798745541.4108531, length: 0.7637984752655029}
              changes: &83
              - {table: *6, row: ["2", "-1"], count: 1}
              - *62
              - *74
              - *75
              - *76
              - *77
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *64
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *81
            endings: *82
            logs: {}
            state:
              clock: {start: 1798745542.3357546, length: 0.8680408000946045}
              changes: *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          - plan: *64
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *81
            endings: *82
            logs: {}
            state:
              clock: {start: 1798745543.2737746, length: 0.5863637924194336}
              changes: *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *22, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *14
            - *15
            - *16
            - *17
            - *65
            - *84
            - *85
            - *9
            - *86
            - *40
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *41
            - *42
            - *87
            - [*88, 4]
            - [*89, 5]
            - [*90, 6]
            - [*71, 3]
            - [*72, 7]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [*91, 9]
            reached: 1
            exchanges: *81
            endings: *82
            logs: {}
            state:
              clock: {start: 1798745545.450866, length: 0.7133152484893799}
              changes: *83
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *37
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *50
          fault: null
          steps: *92
          events: *57
          trace: *58
          reached: 0
          exchanges: *59
          endings: *60
          logs: {}
          state:
            clock: {start: 1798745557.0345693, length: 0.6899223327636719}
            changes: *93
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *37
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*22, [&95 {file: shop.py, line: 302, function: post_reserve, is_package: false}, &94 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*23, [&96 {file: shop.py, line: 304, function: post_reserve, is_package: false}, *94]]]
          naming_table: [[1062175547, *95], [1490745057, *96]]
        fix: {Tried: [{ForUpdate: 1062175547}, {Unfinished: {schedules: 3, left: 5, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
