Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &24 {slot: A, statement: &1 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &3 {Sql: [[SELECT max(n) FROM (SELECT n FROM counters FOR SHARE) AS locked, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [max], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[UPDATE counters SET n = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [max], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &20
        - &31 [{id: &11 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &12 {actor: A, label: 3072377616, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &32 {actor: A, label: 84547509, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 3072377616, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &21 [{slot: A, request: POST /shared_rows/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /shared_rows/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &22 {A: &15 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &14 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1799142652.1789634, length: 0.3786025047302246}
          changes: &23 [{table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [15921, 19249, 28291, 28581, 33053, 33593, 37975, 38421, 38923, 39685, 39789, 40311, 41631, 41667, 42847, 43559, 44257, 44507, 45235, 45253, 45495, 45923]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: {Sql: [[UPDATE counters SET n = 1 WHERE id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &40 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &41 {actor: B, label: 84547509, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &42 [{slot: B, request: POST /shared_rows/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /shared_rows/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &43 {A: *14, B: *15}
        logs: {}
        state:
          clock: {start: 1799142652.6366236, length: 0.4025704860687256}
          changes: &44 [{table: *4, row: ["2", "0"], count: -1}, {table: *4, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1799142653.1144907, length: 0.3637733459472656}
          changes: *23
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
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *25
            - *26
            - *27
            - *28
            - *29
            - *30
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *31
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1799142653.5487695, length: 0.4677553176879883}
              changes: *23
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - *36
            - *37
            - *38
            - *39
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *40
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1799142655.20817, length: 0.3862287998199463}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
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
