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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        - &32 [&41 {id: &12 {actor: A, label: 3291609493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &66 [&42 {id: &13 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&43 {id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: &15 {actor: A, label: 2460717457, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&45 {id: &8 {actor: B, label: 3291609493, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: &9 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &47 [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &48 [{id: &11 {actor: B, label: 2460717457, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &31 [&17 {slot: A, request: POST /aborted_transfer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &16 {slot: B, request: POST /aborted_transfer, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793604.1158235, length: 0.22303462028503418}
          changes:
          - &19 {table: &5 {name: counters, columns: &6 [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &20 {table: *5, row: ["1", "2"], count: 1}
          - {table: &7 {name: orders, columns: *6, quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *7, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [12958, 15776, 16144, 24736, 33505, 33729, 34449, 36193, 36221, 36509, 36565, 36617, 37417, 38023, 39659, 39795, 43615, 44241, 44549, 45069, 45299, 46839]
          delay_queues: []
          has_unread_keys: false
      - plan: &53 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &39 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &58 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &84 [&59 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&60 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&61 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &63 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &64 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &65 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &49 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798793604.3634095, length: 0.20843267440795898}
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
          clock: {start: 1798793604.6036005, length: 0.17530512809753418}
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
            - [&67 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&68 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&69 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *31
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793604.9147441, length: 0.2096693515777588}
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
          count: 2
      - Reference:
          plan: &33 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *23
          - *24
          - *25
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &35 [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &36 [*17]
          endings: &37 {A: *4}
          logs: {}
          state:
            clock: {start: 1798793605.614494, length: 0.12457776069641113}
            changes:
            - *19
            - &38 {table: *5, row: ["1", "1"], count: 1}
            - {table: *7, row: ["13", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *23
          - *24
          - *25
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *37
          logs: {}
          state:
            clock: {start: 1798793605.7957408, length: 0.1853625774383545}
            changes:
            - *19
            - *38
            - {table: *7, row: ["14", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *23
          - *24
          - *25
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *37
          logs: {}
          state:
            clock: {start: 1798793606.980458, length: 0.09072756767272949}
            changes:
            - *19
            - *38
            - {table: *7, row: ["15", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *39
          - *40
          - {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 16, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 17, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - [*41, 1]
          - &50 [*42, 2]
          - &51 [*43, 3]
          - &52 [*44, 4]
          - [*45, 0]
          - *46
          - *47
          - *48
          reached: 0
          exchanges: *49
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793607.0999043, length: 0.1534743309020996}
            changes:
            - *19
            - *20
            - {table: *7, row: ["16", "1"], count: 1}
            - {table: *7, row: ["17", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *24
          - *25
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 18, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *26
          - *27
          - *28
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 19, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793607.3016927, length: 1.4519731998443604}
            changes:
            - *19
            - *20
            - {table: *7, row: ["18", "1"], count: 1}
            - {table: *7, row: ["19", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - *26
          - *24
          - *25
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 20, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *27
          - *28
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *32
          - *50
          - *51
          - *52
          - [*45, 1]
          - *46
          - *47
          - *48
          reached: 0
          exchanges: *31
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793608.8321908, length: 0.36751508712768555}
            changes:
            - *19
            - *20
            - {table: *7, row: ["20", "1"], count: 1}
            - {table: *7, row: ["21", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *53
          fault: null
          steps:
          - *39
          - *40
          - *54
          - *55
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 22, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - *57
          - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 23, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *58
          - [*59, 2]
          - [*60, 3]
          - [*61, 4]
          - [*62, 1]
          - *63
          - *64
          - *65
          reached: 0
          exchanges: *49
          endings: *18
          logs: {}
          state:
            clock: {start: 1798793609.2897553, length: 0.3050987720489502}
            changes:
            - *19
            - *20
            - {table: *7, row: ["22", "1"], count: 1}
            - {table: *7, row: ["23", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &70 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - &71 {slot: B, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: &83 {Error: {message: could not serialize access due to concurrent update, conflict: Serialization}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Ended: B}]
            trace: &74
            - *32
            - *66
            - [*67, 3]
            - [*68, 4]
            - [*69, 2]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &75
            - *17
            - slot: B
              request: POST /aborted_transfer
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: &76 {A: *4, B: &88 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 268, in aborted_transfer\n    serializable(increment, retries=fixed)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 62, in serializable\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 93, in increment\n    return sql(f\"UPDATE counters SET n = n + 1 WHERE id = {counter} RETURNING n\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.SerializationFailure: could not serialize access due to concurrent update\n127.0.0.1 - - [01/Jan/2027 08:53:25] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:25] \"POST /aborted_transfer HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793605.1835122, length: 0.3966066837310791}
              changes:
              - *19
              - *38
              - {table: *7, row: ["11", "1"], count: 1}
              - {table: *7, row: ["12", "0"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *70
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *71
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 24, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            events: *73
            trace: *74
            reached: 1
            exchanges: *75
            endings: *76
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 268, in aborted_transfer\n    serializable(increment, retries=fixed)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 62, in serializable\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 93, in increment\n    return sql(f\"UPDATE counters SET n = n + 1 WHERE id = {counter} RETURNING n\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.SerializationFailure: could not serialize access due to concurrent update\n127.0.0.1 - - [01/Jan/2027 08:53:30] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:30] \"POST /aborted_transfer HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793609.6891167, length: 0.5069704055786133}
              changes:
              - *19
              - *38
              - {table: *7, row: ["24", "1"], count: 1}
              - {table: *7, row: ["25", "0"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 2], &77 {opener: *8, unaffected: []}]}
      - {Window: [[error, 2], *77]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *54
            - *40
            - *56
            - *57
            - {slot: A, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 31, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 30, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *58
            - [&85 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&86 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&87 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *49
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793611.2266178, length: 0.2629086971282959}
              changes:
              - *19
              - *20
              - {table: *7, row: ["30", "1"], count: 1}
              - {table: *7, row: ["31", "1"], count: 1}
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
          count: 2
      - Reference:
          plan: &78 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *39
          - *54
          - *55
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 34, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &79 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &80 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &81 [*16]
          endings: &82 {B: *4}
          logs: {}
          state:
            clock: {start: 1798793612.280244, length: 0.2784755229949951}
            changes:
            - *19
            - *38
            - {table: *7, row: ["34", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *78
          fault: null
          steps:
          - *39
          - *54
          - *55
          - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 35, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *79
          trace: *80
          reached: 0
          exchanges: *81
          endings: *82
          logs: {}
          state:
            clock: {start: 1798793612.6462917, length: 0.27490830421447754}
            changes:
            - *19
            - *38
            - {table: *7, row: ["35", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *54
            - *55
            - *40
            - {slot: A, statement: *3, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *83, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE orders SET n = 1 WHERE id = 32, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *58
            - *84
            - [*85, 3]
            - [*86, 4]
            - [*87, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges:
            - *16
            - slot: A
              request: POST /aborted_transfer
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: {A: *88, B: *4}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 268, in aborted_transfer\n    serializable(increment, retries=fixed)\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 62, in serializable\n    return work()\n           ^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 93, in increment\n    return sql(f\"UPDATE counters SET n = n + 1 WHERE id = {counter} RETURNING n\")\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 38, in sql\n    db.execute(text)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/cursor.py\", line 117, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.SerializationFailure: could not serialize access due to concurrent update\n127.0.0.1 - - [01/Jan/2027 08:53:31] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:31] \"POST /aborted_transfer HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793611.5716252, length: 0.5930209159851074}
              changes:
              - *19
              - *38
              - {table: *7, row: ["32", "1"], count: 1}
              - {table: *7, row: ["33", "0"], count: 1}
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
          count: 1
    follow_ups:
    - - leftover
      - 2
      - window_end: COMMIT
        sources: &91
          was_tried: true
          traces: [[*8, [&89 {file: rows.py, line: 267, function: aborted_transfer, is_package: false}]], [*9, [&90 {file: rows.py, line: 93, function: increment, is_package: false}, {file: rows.py, line: 62, function: serializable, is_package: false}, {file: rows.py, line: 268, function: aborted_transfer, is_package: false}]]]
          naming_table: [[3291609493, *89], [3825555528, *90]]
        fix: Untried
    - - error
      - 2
      - window_end: null
        sources: *91
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
