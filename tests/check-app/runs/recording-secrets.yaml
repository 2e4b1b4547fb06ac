Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [audit, counters, order_lines, orders, products, sessions, uploads, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    cascading: [orders]
    neighbours: {order_lines: [orders], orders: [order_lines]}
    is_mutable: false
  recording: {requests: 2, writing: 1, merged: 0, filtered: 0, checked: [POST /audit], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:21237"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/audit"
    headers: [[host, !bytes "127.0.0.1:21237"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &3 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM audit WHERE password = $1, ["'correct-horse'"]]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &11 {Sql: [['INSERT INTO audit (password, cookie, header) VALUES ($1, $2, $3)', ["'correct-horse'", "'eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2V\u2026'", 'NULL']]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &12 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 2814657960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /audit, status: 201, location: null, is_dropped: false, body: []}]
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
          row: ["1", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - cast: [[POST /audit, POST /audit], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &21 [&24 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &14 {actor: B, label: 2814657960, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [*8, {slot: B, request: POST /audit, status: 409, location: null, is_dropped: false, body: []}]
        endings: &23 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798674852.4950664, length: 0.5901460647583008}
          changes:
          - table: *9
            row: ["3", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [14980, 20255, 20478, 27639, 32807, 33301, 34293, 35481, 38155, 38185, 38957, 41631, 42885, 42967, 43569, 43571, 43579, 44301, 44905, 44993, 44999, 46311]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &25 {actor: B, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&26 {slot: B, request: POST /audit, status: 201, location: null, is_dropped: false, body: []}, {slot: A, request: POST /audit, status: 409, location: null, is_dropped: false, body: []}]
        endings: {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798674853.1634579, length: 0.5017635822296143}
          changes:
          - table: *9
            row: ["4", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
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
            clock: {start: 1798674854.5706978, length: 0.7518136501312256}
            changes:
            - table: *9
              row: ["7", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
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
            - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &29 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &30 [*24, [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &31 [*8, *26]
            endings: &32 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798674853.7746282, length: 0.7306060791015625}
              changes:
              - table: *9
                row: ["5", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
                count: 1
              - table: *9
                row: ["6", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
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
              clock: {start: 1798674855.432325, length: 0.6236367225646973}
              changes:
              - table: *9
                row: ["8", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
                count: 1
              - table: *9
                row: ["9", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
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
              clock: {start: 1798674856.14259, length: 0.6305038928985596}
              changes:
              - table: *9
                row: ["10", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
                count: 1
              - table: *9
                row: ["11", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICI4M2VkM2QyOTlhN2M0OTgzMmJkZGNkNmEwOGMyYzUxYiIsICJleHAiOiAxNzk4Njc4NDQzLjYwMDkwOX0._Ncoh9SY3Ru0uWbH8WMnXWCzxDqcl3kGS61_sJgJwKM, null]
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
