Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [django_session, orders, products, sessions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {django_session: ["1:session_key"], orders: ["1:id"], products: ["1:id"], sessions: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[plain, plain], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &31 {slot: A, statement: &2 {Sql: [['SELECT "products"."id", "products"."stock" FROM "products" WHERE "products"."id" = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock], first: ["1", "5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &8 {Sql: [[UPDATE "products" SET "stock" = 4 WHERE "products"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &12 {Sql: [[INSERT INTO "orders" ("buyer") VALUES (1) RETURNING "orders"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [id, stock], first: ["1", "4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &11 {Sql: [[UPDATE "products" SET "stock" = 3 WHERE "products"."id" = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &9 {Sql: [[INSERT INTO "orders" ("buyer") VALUES (2) RETURNING "orders"."id", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &26
        - &35 [{id: &16 {actor: A, label: 315393814, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: &17 {actor: A, label: 134625670, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &18 {actor: A, label: 2872974895, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: B, label: 315393814, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &14 {actor: B, label: 134625670, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &15 {actor: B, label: 2872974895, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/3/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/4/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798744992.2317836, length: 0.24701309204101562}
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
          ports: &22 [13259, 22386, 23697, 25373, 34567, 35285, 36139, 37469, 38031, 38159, 38329, 39535, 39571, 40721, 40917, 41011, 41497, 42603, 42819, 43903, 46129, 46353]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &30
        - &50 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/5/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/6/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798744992.5089233, length: 0.22322630882263184}
          changes:
          - {table: *4, row: ["5", "2"], count: 1}
          - {table: *4, row: ["6", "1"], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/1/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/2/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798744987.8204632, length: 0.36070704460144043}
          changes:
          - {table: *4, row: ["1", "1"], count: 1}
          - {table: *4, row: ["2", "2"], count: 1}
          - *20
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/9/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/10/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798744993.1677601, length: 0.2804899215698242}
            changes:
            - {table: *4, row: ["10", "1"], count: 1}
            - {table: *4, row: ["9", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/11/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/12/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *19
          logs: {}
          state:
            clock: {start: 1798744993.5165496, length: 0.2937355041503906}
            changes:
            - {table: *4, row: ["11", "1"], count: 1}
            - {table: *4, row: ["12", "2"], count: 1}
            - *20
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &37
            - *31
            - *32
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &39
            - *35
            - [&42 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&43 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&44 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&45 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/8/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/7/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798744992.8096426, length: 0.3076608180999756}
              changes:
              - {table: *4, row: ["7", "2"], count: 1}
              - {table: *4, row: ["8", "1"], count: 1}
              - &40
                table: *6
                row: ["1", "4", "0"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *36
            fault: null
            steps: *37
            events: *38
            trace: *39
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/14/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/13/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798744993.8682904, length: 0.2987325191497803}
              changes:
              - {table: *4, row: ["13", "2"], count: 1}
              - {table: *4, row: ["14", "1"], count: 1}
              - *40
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *16, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *35
            - *41
            - [*42, 3]
            - [*43, 4]
            - [*44, 5]
            - [*45, 2]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: "/orders/16/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /buy/plain, status: 302, location: "/orders/15/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798744994.2366843, length: 0.20816922187805176}
              changes:
              - {table: *4, row: ["15", "2"], count: 1}
              - {table: *4, row: ["16", "1"], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *50
            - [&52 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&53 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&55 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/18/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/17/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798744994.4858134, length: 0.2707676887512207}
              changes:
              - {table: *4, row: ["17", "1"], count: 1}
              - {table: *4, row: ["18", "2"], count: 1}
              - *40
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *28
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *50
            - *51
            - [*52, 3]
            - [*53, 4]
            - [*54, 5]
            - [*55, 2]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: "/orders/20/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /buy/plain, status: 302, location: "/orders/19/", is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798744994.7996192, length: 0.31690096855163574}
              changes:
              - {table: *4, row: ["19", "1"], count: 1}
              - {table: *4, row: ["20", "2"], count: 1}
              - *20
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE products SET stock = 4 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*16, [&56 {file: django_shop.py, line: 55, function: buy, is_package: false}]], [*17, [&57 {file: django_shop.py, line: 57, function: buy, is_package: false}]]]
          naming_table: [[315393814, *56], [134625670, *57]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
