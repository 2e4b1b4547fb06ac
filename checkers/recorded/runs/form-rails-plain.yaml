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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &33 {slot: A, statement: &2 {Sql: [[SELECT "products".* FROM "products" WHERE "products"."id" = $1 LIMIT $2, ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, lock_version], first: ["1", "5", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &8 {Sql: [[UPDATE "products" SET stock = 4 WHERE "products"."id" = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &12 {Sql: [[INSERT INTO "orders" ("buyer") VALUES ($1) RETURNING "id", ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [id, stock, lock_version], first: ["1", "4", "0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &11 {Sql: [[UPDATE "products" SET stock = 3 WHERE "products"."id" = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: &9 {Sql: [[INSERT INTO "orders" ("buyer") VALUES ($1) RETURNING "id", ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &28
        - &35 [{id: &17 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [{id: &18 {actor: A, label: 134625670, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &19 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &13 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &14 {actor: B, label: 134625670, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &15 {actor: B, label: 3151572296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/3', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/3\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/4', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/4\">redirected</a>.</body></html>"}]
        endings: &21 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745018.6766167, length: 0.15880584716796875}
          changes:
          - {table: &4 {name: orders, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *4, row: ["4", "2"], count: 1}
          - &22
            table: &6
              name: products
              columns: [*5, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["1", "3", "0"]
            count: 1
          - &23
            table: *6
            row: ["1", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [12182, 18062, 27695, 28977, 35619, 36587, 36627, 36849, 37029, 37335, 37797, 38777, 39041, 40463, 41033, 41955, 43867, 44219, 44599, 45765, 45773, 46549]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &54 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &32
        - &56 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/5', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/5\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/6', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/6\">redirected</a>.</body></html>"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798745018.8737588, length: 0.21975135803222656}
          changes:
          - {table: *4, row: ["5", "2"], count: 1}
          - {table: *4, row: ["6", "1"], count: 1}
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: *26
        events: *27
        trace: *28
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/1', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/1\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/2', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/2\">redirected</a>.</body></html>"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798745013.523274, length: 1.114741563796997}
          changes:
          - {table: *4, row: ["1", "1"], count: 1}
          - {table: *4, row: ["2", "2"], count: 1}
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/9', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/9\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/10', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/10\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798745019.2954273, length: 0.12594127655029297}
            changes:
            - {table: *4, row: ["10", "1"], count: 1}
            - {table: *4, row: ["9", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/11', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/11\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/12', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/12\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798745019.4652648, length: 0.14529728889465332}
            changes:
            - {table: *4, row: ["11", "1"], count: 1}
            - {table: *4, row: ["12", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: &37
            - *33
            - *34
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &39
            - *35
            - [&48 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&49 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&50 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&51 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&52 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &53 [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/8', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/8\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/7', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/7\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745019.13316, length: 0.13122081756591797}
              changes:
              - {table: *4, row: ["7", "2"], count: 1}
              - {table: *4, row: ["8", "1"], count: 1}
              - &40
                table: *6
                row: ["1", "4", "0"]
                count: 1
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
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
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/14', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/14\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/13', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/13\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745019.6782086, length: 0.1746537685394287}
              changes:
              - {table: *4, row: ["13", "2"], count: 1}
              - {table: *4, row: ["14", "1"], count: 1}
              - *40
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *17, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *34
            - *41
            - *42
            - *43
            - *44
            - *45
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *35
            - *47
            - [*48, 3]
            - [*49, 4]
            - [*50, 5]
            - [*51, 6]
            - [*52, 2]
            - *53
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/16', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/16\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/15', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/15\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745019.9298995, length: 0.1281883716583252}
              changes:
              - {table: *4, row: ["15", "2"], count: 1}
              - {table: *4, row: ["16", "1"], count: 1}
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *54
            - *55
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *56
            - [&64 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&65 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&66 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&67 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&68 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &69 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/20', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/20\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/19', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/19\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745020.3010287, length: 0.1737372875213623}
              changes:
              - {table: *4, row: ["19", "1"], count: 1}
              - {table: *4, row: ["20", "2"], count: 1}
              - *40
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *54
            - *55
            - *57
            - *58
            - *59
            - *60
            - *61
            - *62
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *56
            - *63
            - [*64, 3]
            - [*65, 4]
            - [*66, 5]
            - [*67, 6]
            - [*68, 2]
            - *69
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:28977/orders/22', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:28977/orders/22\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:27695/orders/21', is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:27695/orders/21\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798745020.5310977, length: 0.19135570526123047}
              changes:
              - {table: *4, row: ["21", "1"], count: 1}
              - {table: *4, row: ["22", "2"], count: 1}
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE products SET stock = 4 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*17, [&71 {file: rails_shop.rb, line: 26, function: create, is_package: false}, &70 {file: actionview-6.1.7.10/lib/action_view/rendering.rb, line: 39, function: process, is_package: true}]], [*18, [&72 {file: rails_shop.rb, line: 30, function: create, is_package: false}, *70]]]
          naming_table: [[3714387039, *71], [134625670, *72]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
