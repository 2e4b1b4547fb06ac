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
    progress: {coverage: {run: [6, 16], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: A, statement: &2 {Sql: [[INSERT INTO orders (n) VALUES (0) RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &3 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &30
        - &32 [{id: &12 {actor: A, label: 3291609493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &13 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: A, label: 2460717457, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 3291609493, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 2460717457, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &31 [&17 {slot: A, request: POST /aborted_transfer/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &16 {slot: B, request: POST /aborted_transfer/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793605.8479192, length: 0.2368309497833252}
          changes:
          - &19 {table: &5 {name: counters, columns: &6 [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &20 {table: *5, row: ["1", "2"], count: 1}
          - {table: &7 {name: orders, columns: *6, quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *7, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [18600, 20810, 21791, 28721, 35233, 35293, 35945, 36851, 37263, 37271, 37607, 38541, 39153, 39825, 39993, 40269, 41155, 42481, 42741, 44635, 44919, 45943]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &43 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &44 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798793606.1175184, length: 0.21466064453125}
          changes:
          - *19
          - *20
          - {table: *7, row: ["5", "1"], count: 1}
          - {table: *7, row: ["6", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - *23
        - *24
        - *25
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *29
        trace: *30
        reached: 0
        exchanges: *31
        endings: *18
        logs: {}
        state:
          clock: {start: 1798793606.3650305, length: 0.22851872444152832}
          changes:
          - *19
          - *20
          - {table: *7, row: ["7", "1"], count: 1}
          - {table: *7, row: ["8", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *26
            - *27
            - *28
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *32
            - &54 [&34 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &57 [&35 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&36 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *31
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793606.700576, length: 0.1794295310974121}
              changes:
              - *19
              - *20
              - {table: *7, row: ["10", "1"], count: 1}
              - {table: *7, row: ["9", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 7
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - &50 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: &45 {Error: {message: could not serialize access due to concurrent update, conflict: Serialization}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *32
            - *33
            - [*34, 3]
            - [*35, 4]
            - [*36, 2]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: &55 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &56 {actor: B, label: 3825555528, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *31
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793606.9215813, length: 0.3111605644226074}
              changes:
              - *19
              - *20
              - {table: *7, row: ["11", "1"], count: 1}
              - {table: *7, row: ["12", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - *40
            - *41
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *43
            - &66 [&47 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &67 [&48 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&49 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *44
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793607.5079951, length: 0.1655287742614746}
              changes:
              - *19
              - *20
              - {table: *7, row: ["15", "1"], count: 1}
              - {table: *7, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 7
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *42
            - *39
            - &62 {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *45, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *43
            - *46
            - [*47, 3]
            - [*48, 4]
            - [*49, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: &60 {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &61 {actor: A, label: 3825555528, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *44
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793607.6947782, length: 0.22221732139587402}
              changes:
              - *19
              - *20
              - {table: *7, row: ["17", "1"], count: 1}
              - {table: *7, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *9], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *26
            - *50
            - *25
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 21, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *52
            - *53
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *32
            - *54
            - &58 [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *55, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&59 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *31
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793608.5230956, length: 0.5183548927307129}
              changes:
              - *19
              - *20
              - {table: *7, row: ["21", "1"], count: 1}
              - {table: *7, row: ["22", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *45, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 28, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 27, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *32
            - *54
            - *57
            - *58
            - [*59, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *60, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *61, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *31
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793609.7685738, length: 0.2879750728607178}
              changes:
              - *19
              - *20
              - {table: *7, row: ["27", "1"], count: 1}
              - {table: *7, row: ["28", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9, *13], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *39
            - *62
            - *42
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 37, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            - *64
            - *65
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 38, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *43
            - *66
            - &68 [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *60, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *61, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&69 {id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *44
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793611.47973, length: 0.43317294120788574}
              changes:
              - *19
              - *20
              - {table: *7, row: ["37", "1"], count: 1}
              - {table: *7, row: ["38", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 15
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9, *14], swaps_workers: false}
            fault: null
            steps:
            - *37
            - {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *45, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            - *41
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 44, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 43, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *43
            - *66
            - *67
            - *68
            - [*69, 4]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *55, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *56, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *44
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793613.1018922, length: 0.7641186714172363}
              changes:
              - *19
              - *20
              - {table: *7, row: ["43", "1"], count: 1}
              - {table: *7, row: ["44", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 18
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
