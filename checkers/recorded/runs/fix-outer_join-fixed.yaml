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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &26 {slot: A, statement: &1 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items LEFT JOIN orders ON n = items.id WHERE items.id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = 0 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &22
        - &33 [{id: &12 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: &13 {actor: A, label: 2414526108, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 2414526108, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &23 [{slot: A, request: POST /outer_join/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: B, request: POST /outer_join/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &24 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798794509.5062308, length: 0.17929291725158691}
          changes: &17
          - table: &4
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - table: *4
            row: ["1", "1", null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [13175, 13718, 22095, 26254, 34163, 35049, 37367, 38329, 38533, 38885, 39161, 39175, 40221, 40299, 41079, 43179, 43203, 43937, 45217, 45827, 45911, 46755]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &36 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &43 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &35 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &45 [{slot: B, request: POST /outer_join/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: A, request: POST /outer_join/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &46 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798794509.7483988, length: 0.31363463401794434}
          changes: *17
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
        endings: *24
        logs: {}
        state:
          clock: {start: 1798794510.0985267, length: 0.2236649990081787}
          changes: *17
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
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *28
            - *29
            - *30
            - *31
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *33
            - *34
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1798794510.3639722, length: 0.1429448127746582}
              changes: *17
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *36
            - *37
            - *38
            - *39
            - *40
            - *41
            - *42
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *43
            - *44
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798794511.1276505, length: 0.23878264427185059}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
