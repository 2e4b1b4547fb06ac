Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - {slot: A, statement: &2 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &7 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[INSERT INTO orders (n) VALUES (2), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &22 [&24 [{id: &11 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [&14 {slot: A, request: POST /next_number/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &13 {slot: B, request: POST /next_number/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &15 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793412.7179086, length: 0.32816147804260254}
          changes:
          - &16 {table: &4 {name: counters, columns: &5 [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &17 {table: *4, row: ["1", "2"], count: 1}
          - {table: &6 {name: orders, columns: *5, quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *6, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [19246, 19440, 20597, 21743, 33871, 34357, 34719, 34917, 34919, 35501, 35915, 37691, 38969, 40551, 41823, 41881, 42161, 42839, 44653, 44917, 45291, 46835]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&26 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793413.1330736, length: 0.4345681667327881}
          changes:
          - *16
          - *17
          - {table: *6, row: ["5", "1"], count: 1}
          - {table: *6, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793413.6174073, length: 0.3543267250061035}
          changes:
          - *16
          - *17
          - {table: *6, row: ["7", "1"], count: 1}
          - {table: *6, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*24, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *23
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793414.1769378, length: 0.43172335624694824}
              changes:
              - *16
              - *17
              - {table: *6, row: ["10", "1"], count: 1}
              - {table: *6, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *25
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*26, [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793414.7278414, length: 0.4203338623046875}
              changes:
              - *16
              - *17
              - {table: *6, row: ["11", "2"], count: 1}
              - {table: *6, row: ["12", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
