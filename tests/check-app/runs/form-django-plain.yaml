Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [django_session, orders, products, sessions], indirect: [], routines: [], committing: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[plain, plain], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &29
        - &22 {slot: A, statement: &2 {Sql: [['SELECT "products"."id", "products"."stock" FROM "products" WHERE "products"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock], first: ["1", "5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &8 {Sql: [[UPDATE "products" SET "stock" = 4 WHERE "products"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &12 {Sql: [[INSERT INTO "orders" ("buyer") VALUES (1) RETURNING "orders"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [id, stock], first: ["1", "4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &11 {Sql: [[UPDATE "products" SET "stock" = 3 WHERE "products"."id" = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: &9 {Sql: [[INSERT INTO "orders" ("buyer") VALUES (2) RETURNING "orders"."id", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &31
        - &45 [&35 {id: &16 {actor: A, label: 315393814, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&36 {id: &17 {actor: A, label: 134625670, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&37 {id: &18 {actor: A, label: 2872974895, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&38 {id: &13 {actor: B, label: 315393814, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &39 [{id: &14 {actor: B, label: 134625670, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &40 [{id: &15 {actor: B, label: 2872974895, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/3/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/4/", is_dropped: false, body: []}]
        endings: &19 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798581234.6614532, length: 0.22199749946594238}
          changes:
          - {table: &4 {name: orders, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *4, row: ["4", "2"], count: 1}
          - &20
            table: &6
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["1", "3", "0"]
            count: 1
          - &21
            table: *6
            row: ["1", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &32
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &34
        - &51 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &57 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/5/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/6/", is_dropped: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798581234.898087, length: 0.16931724548339844}
          changes:
          - {table: *4, row: ["5", "2"], count: 1}
          - {table: *4, row: ["6", "1"], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *22
        - *23
        - *24
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/7/", is_dropped: false, body: []}]
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798581235.0853822, length: 0.12573838233947754}
          changes:
          - {table: *4, row: ["7", "1"], count: 1}
          - &28
            table: *6
            row: ["1", "4", "0"]
            count: 1
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *25
        - *26
        - *27
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/8/", is_dropped: false, body: []}]
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798581235.2251482, length: 0.06572222709655762}
          changes:
          - {table: *4, row: ["8", "2"], count: 1}
          - *28
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *29
        events: *30
        trace: *31
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/9/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/10/", is_dropped: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798581235.3116362, length: 0.1795654296875}
          changes:
          - {table: *4, row: ["10", "2"], count: 1}
          - {table: *4, row: ["9", "1"], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/13/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/14/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581235.7110221, length: 0.12375450134277344}
            changes:
            - {table: *4, row: ["13", "2"], count: 1}
            - {table: *4, row: ["14", "1"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/15/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/16/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581235.851166, length: 0.16031956672668457}
            changes:
            - {table: *4, row: ["15", "1"], count: 1}
            - {table: *4, row: ["16", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/17/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/18/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581236.0286787, length: 0.16854381561279297}
            changes:
            - {table: *4, row: ["17", "2"], count: 1}
            - {table: *4, row: ["18", "1"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &41
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &42 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &43
          - [*35, 1]
          - [*36, 2]
          - [*37, 3]
          - [*38, 0]
          - *39
          - *40
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/19/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/20/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581236.2165992, length: 0.11935853958129883}
            changes:
            - {table: *4, row: ["19", "1"], count: 1}
            - {table: *4, row: ["20", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/21/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/22/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581236.3670719, length: 1.2769806385040283}
            changes:
            - {table: *4, row: ["21", "1"], count: 1}
            - {table: *4, row: ["22", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/23/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/24/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581237.659963, length: 0.13610148429870605}
            changes:
            - {table: *4, row: ["23", "1"], count: 1}
            - {table: *4, row: ["24", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/25/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/26/", is_dropped: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798581237.81141, length: 0.07026863098144531}
            changes:
            - {table: *4, row: ["25", "2"], count: 1}
            - {table: *4, row: ["26", "1"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*17]}
            fault: null
            steps: &47
            - *22
            - *23
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *24
            events: &48 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &49
            - *45
            - [&53 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&54 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&56 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/12/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/11/", is_dropped: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798581235.5235538, length: 0.1748807430267334}
              changes:
              - {table: *4, row: ["11", "2"], count: 1}
              - {table: *4, row: ["12", "1"], count: 1}
              - *28
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps: *47
            events: *48
            trace: *49
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/28/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/27/", is_dropped: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798581237.895454, length: 0.11895012855529785}
              changes:
              - {table: *4, row: ["27", "2"], count: 1}
              - {table: *4, row: ["28", "1"], count: 1}
              - *28
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14]}
            fault: null
            steps:
            - *25
            - *26
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *51
            - [&58 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&59 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&60 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&61 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/30/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/29/", is_dropped: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798581238.0295181, length: 0.08626699447631836}
              changes:
              - {table: *4, row: ["29", "1"], count: 1}
              - {table: *4, row: ["30", "2"], count: 1}
              - *28
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18]}
            fault: null
            steps: *29
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *45
            - *52
            - [*53, 3]
            - [*54, 4]
            - [*55, 5]
            - [*56, 2]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/32/", is_dropped: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/31/", is_dropped: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798581238.1259465, length: 0.09766817092895508}
              changes:
              - {table: *4, row: ["31", "2"], count: 1}
              - {table: *4, row: ["32", "1"], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps: *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *51
            - *57
            - [*58, 3]
            - [*59, 4]
            - [*60, 5]
            - [*61, 2]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/34/", is_dropped: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/33/", is_dropped: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798581238.2358232, length: 0.09379172325134277}
              changes:
              - {table: *4, row: ["33", "1"], count: 1}
              - {table: *4, row: ["34", "2"], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE products SET stock = 4 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
