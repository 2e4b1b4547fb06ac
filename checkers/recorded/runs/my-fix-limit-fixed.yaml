Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &25 {slot: A, statement: &1 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &3 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [count(*)], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [count(*)], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &21
        - &32 [{id: &11 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &12 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &24 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &22 [{slot: A, request: POST /limit/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /limit/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &23 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793782.6361485, length: 0.3530409336090088}
          changes: [{table: &16 {name: orders, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`orders`", is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [12479, 13601, 25189, 28373, 33147, 33275, 34117, 34163, 35505, 36477, 37537, 37841, 38067, 38119, 38365, 40125, 41213, 42273, 42789, 43135, 45979, 46627]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &35
        - &41 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &37
        - &48 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &40 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &38 [{slot: B, request: POST /limit/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /limit/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &39 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1798793783.0855432, length: 0.3192930221557617}
          changes: [{table: *16, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798793783.5411305, length: 0.5165343284606934}
          changes: [{table: *16, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *26
            - *27
            - *28
            - *29
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *32
            - *33
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *22
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793784.1933708, length: 0.6671836376190186}
              changes: [{table: *16, row: ["5", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *34
          fault: null
          steps: *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798793786.9238937, length: 0.41713619232177734}
            changes: [{table: *16, row: ["9", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *42
            - *43
            - *44
            - *45
            - *46
            - *47
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *48
            - *49
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793786.4596176, length: 0.40851378440856934}
              changes: [{table: *16, row: ["8", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
