Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {shop_audit: ["1:id"], shop_customer: ["1:id"], shop_invoice: ["1:id"], shop_job: ["1:id"], shop_member: ["1:id", "2:email"], shop_order: ["1:id"], shop_payment: ["1:id"], shop_product: ["1:id"]}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &29 {slot: A, statement: &1 {Sql: [[SELECT MAX("shop_invoice"."number") AS "n" FROM "shop_invoice", []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ['NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &6 {Sql: [[INSERT INTO "shop_invoice" ("number") VALUES (1) RETURNING "shop_invoice"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[INSERT INTO "shop_invoice" ("number") VALUES (2) RETURNING "shop_invoice"."id", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &33 [{id: &12 {actor: A, label: 3259629439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: &13 {actor: A, label: 1789986201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 3259629439, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 1789986201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&16 {slot: A, request: 'GET /invoice_max?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &15 {slot: B, request: 'GET /invoice_max?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744096.2252984, length: 0.5151383876800537}
          changes: [{table: &4 {name: shop_invoice, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_invoice, is_view: false}, row: ["3", "1"], count: 1}, {table: *4, row: ["4", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [13265, 13725, 25221, 27121, 33663, 33725, 34433, 35553, 37107, 39235, 39713, 40277, 41051, 41173, 41367, 41925, 42173, 43243, 43367, 44557, 46295, 46529]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &45 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - &49 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798744096.772672, length: 0.44736170768737793}
          changes: [{table: *4, row: ["5", "1"], count: 1}, {table: *4, row: ["6", "2"], count: 1}]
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
        endings: *17
        logs: {}
        state:
          clock: {start: 1798744097.2590284, length: 0.7421247959136963}
          changes: [{table: *4, row: ["7", "1"], count: 1}, {table: *4, row: ["8", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744098.9036708, length: 0.425234317779541}
            changes: [{table: *4, row: ["11", "1"], count: 1}, {table: *4, row: ["12", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798744099.3932602, length: 0.27191638946533203}
            changes: [{table: *4, row: ["13", "1"], count: 1}, {table: *4, row: ["14", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &35
            - *29
            - *30
            - &38 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *32
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &37
            - *33
            - [&41 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&42 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&43 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&44 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744098.1837587, length: 0.6656575202941895}
              changes: [{table: *4, row: ["10", "1"], count: 1}, {table: *4, row: ["9", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744099.686179, length: 0.36670351028442383}
              changes: [{table: *4, row: ["15", "1"], count: 1}, {table: *4, row: ["16", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *32
            - *38
            - *39
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *33
            - *40
            - [*41, 3]
            - [*42, 4]
            - [*43, 5]
            - [*44, 2]
            reached: 1
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744100.1630642, length: 0.5360119342803955}
              changes: [{table: *4, row: ["17", "1"], count: 1}, {table: *4, row: ["18", "1"], count: 1}]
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *45
            - *46
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *49
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798744100.7417185, length: 0.4062802791595459}
              changes: [{table: *4, row: ["19", "1"], count: 1}, {table: *4, row: ["20", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*12, [&51 {file: dj.py, line: 230, function: invoice_max, is_package: false}, &50 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*13, [&52 {file: dj.py, line: 231, function: invoice_max, is_package: false}, *50]]]
          naming_table: [[3259629439, *51], [1789986201, *52]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
