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
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &30 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - &35 {slot: A, statement: &2 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: &11 {Sql: [[UPDATE items SET stock = 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &13 {Sql: [[UPDATE items SET stock = 2 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &45 [{id: &19 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &20 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &21 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &22 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &23 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &14 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &15 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &16 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &17 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &34 [&25 {slot: A, request: POST /total/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &24 {slot: B, request: POST /total/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &26 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798793444.358116, length: 0.5692527294158936}
          changes:
          - &27
            table: &7
              name: items
              columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "1", null]
            count: -1
          - &28
            table: *7
            row: ["1", "2", null]
            count: 1
          - {table: &9 {name: orders, columns: [*8, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *9, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [19513, 21083, 24788, 25047, 33963, 35759, 35797, 37405, 37705, 38507, 39313, 39497, 40019, 41063, 41771, 42505, 42935, 43843, 44413, 44863, 45603, 46723]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - &56 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &57 [*24, *25]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798793445.0269268, length: 0.4261894226074219}
          changes:
          - *27
          - *28
          - {table: *9, row: ["5", "1"], count: 1}
          - {table: *9, row: ["6", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: *31
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *26
        logs: {}
        state:
          clock: {start: 1798793445.5335746, length: 0.293701171875}
          changes:
          - *27
          - *28
          - {table: *9, row: ["7", "1"], count: 1}
          - {table: *9, row: ["8", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *38
            - *39
            - *40
            - *41
            - *42
            - *43
            - *44
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 2}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *45
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *34
            endings: *26
            logs: {}
            state:
              clock: {start: 1798793446.1187232, length: 0.62591552734375}
              changes:
              - *27
              - *28
              - {table: *9, row: ["10", "1"], count: 1}
              - {table: *9, row: ["9", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - *48
            - *49
            - *50
            - *51
            - *52
            - *53
            - *54
            - *55
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 2}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *56
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *57
            endings: *26
            logs: {}
            state:
              clock: {start: 1798793448.569468, length: 0.38735318183898926}
              changes:
              - *27
              - *28
              - {table: *9, row: ["17", "1"], count: 1}
              - {table: *9, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
