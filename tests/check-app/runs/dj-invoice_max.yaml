Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    triggered: []
    deferred: {}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &25
        - &19 {slot: A, statement: &1 {Sql: [[SELECT MAX("shop_invoice"."number") AS "n" FROM "shop_invoice", []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ['NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &6 {Sql: [[INSERT INTO "shop_invoice" ("number") VALUES (1) RETURNING "shop_invoice"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[INSERT INTO "shop_invoice" ("number") VALUES (2) RETURNING "shop_invoice"."id", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &27
        - &34 [{id: &12 {actor: A, label: 3259629439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: &13 {actor: A, label: 1789986201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &9 {actor: B, label: 3259629439, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &10 {actor: B, label: 1789986201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [&16 {slot: A, request: 'GET /invoice_max?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &15 {slot: B, request: 'GET /invoice_max?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &17 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798583452.9708905, length: 0.6365463733673096}
          changes: [{table: &4 {name: shop_invoice, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_invoice, is_view: false}, row: ["3", "1"], count: 1}, {table: *4, row: ["4", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12439, 12793, 13178, 25402, 35055, 35229, 36155, 36533, 36845, 37353, 39001, 40209, 40363, 40667, 41647, 44269, 44443, 45385, 45437, 45449, 45519, 46683]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &29
        - &22 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &31
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798583453.6621494, length: 0.5587959289550781}
          changes: [{table: *4, row: ["5", "1"], count: 1}, {table: *4, row: ["6", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *19
        - *20
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*16]
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798583454.258189, length: 0.3004271984100342}
          changes: [{table: *4, row: ["7", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *22
        - *23
        - *24
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*15]
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798583454.5821648, length: 0.270294189453125}
          changes: [{table: *4, row: ["8", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *17
        logs: {}
        state:
          clock: {start: 1798583454.8880208, length: 0.4269747734069824}
          changes: [{table: *4, row: ["10", "2"], count: 1}, {table: *4, row: ["9", "1"], count: 1}]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *17
          logs: {}
          state:
            clock: {start: 1798583455.9440677, length: 0.3553884029388428}
            changes: [{table: *4, row: ["13", "1"], count: 1}, {table: *4, row: ["14", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798583456.34255, length: 0.470644474029541}
            changes: [{table: *4, row: ["15", "1"], count: 1}, {table: *4, row: ["16", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *17
          logs: {}
          state:
            clock: {start: 1798583456.8397605, length: 0.43833494186401367}
            changes: [{table: *4, row: ["17", "1"], count: 1}, {table: *4, row: ["18", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*13]}
            fault: null
            steps: &36
            - *19
            - *20
            - &39 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *21
            events: &37 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &38
            - *34
            - [&42 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&43 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&45 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798583455.4767494, length: 0.45873117446899414}
              changes: [{table: *4, row: ["11", "1"], count: 1}, {table: *4, row: ["12", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798583457.304131, length: 0.41605138778686523}
              changes: [{table: *4, row: ["19", "1"], count: 1}, {table: *4, row: ["20", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          - plan: *35
            fault: null
            steps: *36
            events: *37
            trace: *38
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798583457.738574, length: 0.48212409019470215}
              changes: [{table: *4, row: ["21", "1"], count: 1}, {table: *4, row: ["22", "1"], count: 1}]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *19
            - *20
            - *21
            - *39
            - *40
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *34
            - *41
            - [*42, 3]
            - [*43, 4]
            - [*44, 5]
            - [*45, 2]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1798583458.2793818, length: 0.46433520317077637}
              changes: [{table: *4, row: ["23", "1"], count: 1}, {table: *4, row: ["24", "1"], count: 1}]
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
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1789986201, occurrence: 0}, [&48 {file: dj.py, line: 231, function: invoice_max, is_package: false}, &46 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 3259629439, occurrence: 0}, [&47 {file: dj.py, line: 230, function: invoice_max, is_package: false}, *46]]]
          naming_table: [[3259629439, *47], [1789986201, *48]]
        fix: Untried
  unchecked: []
  aborted: null
