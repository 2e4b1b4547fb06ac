Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [django_session, orders, products, sessions], indirect: [], routines: [], committing: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[plain, plain], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &33
        - &24 {slot: A, statement: &2 {Sql: [[SELECT "products".* FROM "products" WHERE "products"."id" = $1 LIMIT $2, ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: [id, stock, lock_version], first: ["1", "5", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &8 {Sql: [[UPDATE "products" SET stock = 4 WHERE "products"."id" = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &12 {Sql: [[INSERT INTO "orders" ("buyer") VALUES ($1) RETURNING "id", ["1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: [id, stock, lock_version], first: ["1", "4", "0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: &11 {Sql: [[UPDATE "products" SET stock = 3 WHERE "products"."id" = $1, ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: B, statement: &9 {Sql: [[INSERT INTO "orders" ("buyer") VALUES ($1) RETURNING "id", ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &35
        - &55 [&39 {id: &17 {actor: A, label: 3714387039, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &65 [&40 {id: &18 {actor: A, label: 134625670, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&41 {id: &19 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: &13 {actor: B, label: 3714387039, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &44 [{id: &14 {actor: B, label: 134625670, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &45 [{id: &15 {actor: B, label: 3151572296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &46 [{id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/3', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/3\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/4', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/4\">redirected</a>.</body></html>"}]
        endings: &21 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798581271.7096128, length: 0.22002601623535156}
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
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &36
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &38
        - &60 [&47 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &76 [&48 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&49 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&50 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&51 {id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &52 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &53 [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &54 [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/5', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/5\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/6', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/6\">redirected</a>.</body></html>"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798581271.951643, length: 0.23221111297607422}
          changes:
          - {table: *4, row: ["5", "2"], count: 1}
          - {table: *4, row: ["6", "1"], count: 1}
          - *22
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *24
        - *25
        - *26
        - *27
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/7', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/7\">redirected</a>.</body></html>"}]
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798581272.2947986, length: 0.09636926651000977}
          changes:
          - {table: *4, row: ["7", "1"], count: 1}
          - &32
            table: *6
            row: ["1", "4", "0"]
            count: 1
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *28
        - *29
        - *30
        - *31
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [[{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/8', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/8\">redirected</a>.</body></html>"}]
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798581272.400733, length: 0.053827524185180664}
          changes:
          - {table: *4, row: ["8", "2"], count: 1}
          - *32
          - *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *33
        events: *34
        trace: *35
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/9', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/9\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/10', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/10\">redirected</a>.</body></html>"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798581272.4718125, length: 0.2184438705444336}
          changes:
          - {table: *4, row: ["10", "2"], count: 1}
          - {table: *4, row: ["9", "1"], count: 1}
          - *22
          - *23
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
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/13', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/13\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/14', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/14\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581273.0277777, length: 0.16509747505187988}
            changes:
            - {table: *4, row: ["13", "2"], count: 1}
            - {table: *4, row: ["14", "1"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/15', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/15\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/16', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/16\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581273.243545, length: 0.19971704483032227}
            changes:
            - {table: *4, row: ["15", "1"], count: 1}
            - {table: *4, row: ["16", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/17', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/17\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/18', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/18\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581273.4677553, length: 0.28978800773620605}
            changes:
            - {table: *4, row: ["17", "2"], count: 1}
            - {table: *4, row: ["18", "1"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/19', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/19\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/20', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/20\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581273.8086424, length: 0.11887764930725098}
            changes:
            - {table: *4, row: ["19", "1"], count: 1}
            - {table: *4, row: ["20", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/21', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/21\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/22', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/22\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581273.9627824, length: 1.3850195407867432}
            changes:
            - {table: *4, row: ["21", "1"], count: 1}
            - {table: *4, row: ["22", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - [*39, 1]
          - [*40, 2]
          - [*41, 3]
          - [*42, 4]
          - [*43, 0]
          - *44
          - *45
          - *46
          reached: 0
          exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/23', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/23\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/24', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/24\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581275.3858542, length: 0.1961658000946045}
            changes:
            - {table: *4, row: ["23", "1"], count: 1}
            - {table: *4, row: ["24", "2"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*47, 1]
          - [*48, 2]
          - [*49, 3]
          - [*50, 4]
          - [*51, 0]
          - *52
          - *53
          - *54
          reached: 0
          exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/25', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/25\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/26', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/26\">redirected</a>.</body></html>"}]
          endings: *21
          logs: {}
          state:
            clock: {start: 1798581275.6310325, length: 0.20449423789978027}
            changes:
            - {table: *4, row: ["25", "2"], count: 1}
            - {table: *4, row: ["26", "1"], count: 1}
            - *22
            - *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*18]}
            fault: null
            steps: &57
            - *24
            - *25
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &58 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &59
            - *55
            - [&66 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&67 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&68 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&69 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&70 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &71 [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/12', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/12\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/11', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/11\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798581272.7487204, length: 0.2281804084777832}
              changes:
              - {table: *4, row: ["11", "2"], count: 1}
              - {table: *4, row: ["12", "1"], count: 1}
              - *32
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *56
            fault: null
            steps: *57
            events: *58
            trace: *59
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/28', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/28\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/27', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/27\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798581275.8789246, length: 0.289400577545166}
              changes:
              - {table: *4, row: ["27", "2"], count: 1}
              - {table: *4, row: ["28", "1"], count: 1}
              - *32
              - *23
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
            - *28
            - *29
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *60
            - [&77 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&78 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&79 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&80 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&81 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &82 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/30', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/30\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/29', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/29\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798581276.2665505, length: 0.21669745445251465}
              changes:
              - {table: *4, row: ["29", "1"], count: 1}
              - {table: *4, row: ["30", "2"], count: 1}
              - *32
              - *23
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
            plan: {order: [A, B], pauses: [*19]}
            fault: null
            steps:
            - *24
            - *25
            - *26
            - *61
            - *62
            - *63
            - *64
            - *27
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *55
            - *65
            - [*66, 3]
            - [*67, 4]
            - [*68, 5]
            - [*69, 6]
            - [*70, 2]
            - *71
            reached: 1
            exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/32', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/32\">redirected</a>.</body></html>"}, {slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/31', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/31\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798581276.508973, length: 0.14179062843322754}
              changes:
              - {table: *4, row: ["31", "2"], count: 1}
              - {table: *4, row: ["32", "1"], count: 1}
              - *22
              - *23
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *72
            - *73
            - *74
            - *75
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *60
            - *76
            - [*77, 3]
            - [*78, 4]
            - [*79, 5]
            - [*80, 6]
            - [*81, 2]
            - *82
            reached: 1
            exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18843/orders/36', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18843/orders/36\">redirected</a>.</body></html>"}, {slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:18181/orders/35', is_dropped: false, body: !bytes "<html><body>You are being <a href=\"http://127.0.0.1:18181/orders/35\">redirected</a>.</body></html>"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798581276.843974, length: 0.14271306991577148}
              changes:
              - {table: *4, row: ["35", "1"], count: 1}
              - {table: *4, row: ["36", "2"], count: 1}
              - *22
              - *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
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
          traces:
          - - {actor: A, label: 134625670, occurrence: 0}
            - - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 672, function: exec_params, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 672, function: block (2 levels) in exec_no_cache, is_package: false}
              - &86 {file: activesupport (6.1.7.10) lib/active_support/dependencies/interlock.rb, line: 48, function: block in permit_concurrent_loads, is_package: false}
              - &87 {file: activesupport (6.1.7.10) lib/active_support/concurrency/share_lock.rb, line: 187, function: yield_shares, is_package: false}
              - &88 {file: activesupport (6.1.7.10) lib/active_support/dependencies/interlock.rb, line: 47, function: permit_concurrent_loads, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 671, function: block in exec_no_cache, is_package: false}
              - &89 {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract_adapter.rb, line: 696, function: block (2 levels) in log, is_package: false}
              - &90 {file: activesupport (6.1.7.10) lib/active_support/concurrency/load_interlock_aware_monitor.rb, line: 26, function: block (2 levels) in synchronize, is_package: false}
              - &91 {file: activesupport (6.1.7.10) lib/active_support/concurrency/load_interlock_aware_monitor.rb, line: 25, function: handle_interrupt, is_package: false}
              - &92 {file: activesupport (6.1.7.10) lib/active_support/concurrency/load_interlock_aware_monitor.rb, line: 25, function: block in synchronize, is_package: false}
              - &93 {file: activesupport (6.1.7.10) lib/active_support/concurrency/load_interlock_aware_monitor.rb, line: 21, function: handle_interrupt, is_package: false}
              - &94 {file: activesupport (6.1.7.10) lib/active_support/concurrency/load_interlock_aware_monitor.rb, line: 21, function: synchronize, is_package: false}
              - &95 {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract_adapter.rb, line: 695, function: block in log, is_package: false}
              - &83 {file: activesupport (6.1.7.10) lib/active_support/notifications/instrumenter.rb, line: 24, function: instrument, is_package: false}
              - &96 {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract_adapter.rb, line: 687, function: log, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 670, function: exec_no_cache, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 649, function: execute_and_clear, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql/database_statements.rb, line: 72, function: exec_delete, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract/database_statements.rb, line: 179, function: update, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract/query_cache.rb, line: 22, function: update, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/relation.rb, line: 466, function: update_all, is_package: false}
              - &150 {file: rails_shop.rb, line: 30, function: create, is_package: false}
              - &97 {file: actionpack (6.1.7.10) lib/action_controller/metal/basic_implicit_render.rb, line: 6, function: send_action, is_package: false}
              - &98 {file: actionpack (6.1.7.10) lib/abstract_controller/base.rb, line: 228, function: process_action, is_package: false}
              - &99 {file: actionpack (6.1.7.10) lib/action_controller/metal/rendering.rb, line: 30, function: process_action, is_package: false}
              - &100 {file: actionpack (6.1.7.10) lib/abstract_controller/callbacks.rb, line: 42, function: block in process_action, is_package: false}
              - &84 {file: activesupport (6.1.7.10) lib/active_support/callbacks.rb, line: 98, function: run_callbacks, is_package: false}
              - &101 {file: actionpack (6.1.7.10) lib/abstract_controller/callbacks.rb, line: 41, function: process_action, is_package: false}
              - &102 {file: actionpack (6.1.7.10) lib/action_controller/metal/rescue.rb, line: 22, function: process_action, is_package: false}
              - &103 {file: actionpack (6.1.7.10) lib/action_controller/metal/instrumentation.rb, line: 34, function: block in process_action, is_package: false}
              - &104 {file: activesupport (6.1.7.10) lib/active_support/notifications.rb, line: 203, function: block in instrument, is_package: false}
              - *83
              - &105 {file: activesupport (6.1.7.10) lib/active_support/notifications.rb, line: 203, function: instrument, is_package: false}
              - &106 {file: actionpack (6.1.7.10) lib/action_controller/metal/instrumentation.rb, line: 33, function: process_action, is_package: false}
              - &107 {file: actionpack (6.1.7.10) lib/action_controller/metal/params_wrapper.rb, line: 249, function: process_action, is_package: false}
              - &108 {file: actionpack (6.1.7.10) lib/abstract_controller/base.rb, line: 165, function: process, is_package: false}
              - &109 {file: actionview (6.1.7.10) lib/action_view/rendering.rb, line: 39, function: process, is_package: false}
              - &110 {file: actionpack (6.1.7.10) lib/action_controller/metal.rb, line: 190, function: dispatch, is_package: false}
              - &111 {file: actionpack (6.1.7.10) lib/action_controller/metal.rb, line: 254, function: dispatch, is_package: false}
              - &112 {file: actionpack (6.1.7.10) lib/action_dispatch/routing/route_set.rb, line: 50, function: dispatch, is_package: false}
              - &113 {file: actionpack (6.1.7.10) lib/action_dispatch/routing/route_set.rb, line: 33, function: serve, is_package: false}
              - &114 {file: actionpack (6.1.7.10) lib/action_dispatch/journey/router.rb, line: 50, function: block in serve, is_package: false}
              - &115 {file: actionpack (6.1.7.10) lib/action_dispatch/journey/router.rb, line: 32, function: each, is_package: false}
              - &116 {file: actionpack (6.1.7.10) lib/action_dispatch/journey/router.rb, line: 32, function: serve, is_package: false}
              - &117 {file: actionpack (6.1.7.10) lib/action_dispatch/routing/route_set.rb, line: 842, function: call, is_package: false}
              - &118 {file: rack (2.2.22) lib/rack/tempfile_reaper.rb, line: 15, function: call, is_package: false}
              - &119 {file: rack (2.2.22) lib/rack/etag.rb, line: 27, function: call, is_package: false}
              - &120 {file: rack (2.2.22) lib/rack/conditional_get.rb, line: 40, function: call, is_package: false}
              - &121 {file: rack (2.2.22) lib/rack/head.rb, line: 12, function: call, is_package: false}
              - &122 {file: actionpack (6.1.7.10) lib/action_dispatch/http/permissions_policy.rb, line: 22, function: call, is_package: false}
              - &123 {file: actionpack (6.1.7.10) lib/action_dispatch/http/content_security_policy.rb, line: 22, function: call, is_package: false}
              - &124 {file: rack (2.2.22) lib/rack/session/abstract/id.rb, line: 266, function: context, is_package: false}
              - &125 {file: rack (2.2.22) lib/rack/session/abstract/id.rb, line: 260, function: call, is_package: false}
              - &126 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/cookies.rb, line: 697, function: call, is_package: false}
              - &127 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/callbacks.rb, line: 27, function: block in call, is_package: false}
              - *84
              - &128 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/callbacks.rb, line: 26, function: call, is_package: false}
              - &85 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/executor.rb, line: 14, function: call, is_package: false}
              - &129 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/actionable_exceptions.rb, line: 18, function: call, is_package: false}
              - &130 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/debug_exceptions.rb, line: 29, function: call, is_package: false}
              - &131 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/show_exceptions.rb, line: 33, function: call, is_package: false}
              - &132 {file: railties (6.1.7.10) lib/rails/rack/logger.rb, line: 37, function: call_app, is_package: false}
              - &133 {file: railties (6.1.7.10) lib/rails/rack/logger.rb, line: 28, function: call, is_package: false}
              - &134 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/remote_ip.rb, line: 81, function: call, is_package: false}
              - &135 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/request_id.rb, line: 26, function: call, is_package: false}
              - &136 {file: rack (2.2.22) lib/rack/method_override.rb, line: 24, function: call, is_package: false}
              - &137 {file: rack (2.2.22) lib/rack/runtime.rb, line: 22, function: call, is_package: false}
              - &138 {file: activesupport (6.1.7.10) lib/active_support/cache/strategy/local_cache_middleware.rb, line: 29, function: call, is_package: false}
              - *85
              - &139 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/static.rb, line: 24, function: call, is_package: false}
              - &140 {file: rack (2.2.22) lib/rack/sendfile.rb, line: 127, function: call, is_package: false}
              - &141 {file: actionpack (6.1.7.10) lib/action_dispatch/middleware/host_authorization.rb, line: 142, function: call, is_package: false}
              - &142 {file: railties (6.1.7.10) lib/rails/engine.rb, line: 539, function: call, is_package: false}
              - &143 {file: railties (6.1.7.10) lib/rails/railtie.rb, line: 207, function: public_send, is_package: false}
              - &144 {file: railties (6.1.7.10) lib/rails/railtie.rb, line: 207, function: method_missing, is_package: false}
              - &145 {file: rack (2.2.22) lib/rack/handler/webrick.rb, line: 95, function: service, is_package: false}
              - &146 {file: webrick (1.8.1) lib/webrick/httpserver.rb, line: 140, function: service, is_package: false}
              - &147 {file: webrick (1.8.1) lib/webrick/httpserver.rb, line: 96, function: run, is_package: false}
              - &148 {file: webrick (1.8.1) lib/webrick/server.rb, line: 310, function: block in start_thread, is_package: false}
          - - {actor: A, label: 3714387039, occurrence: 0}
            - - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 687, function: exec_prepared, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 687, function: block (2 levels) in exec_cache, is_package: false}
              - *86
              - *87
              - *88
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 686, function: block in exec_cache, is_package: false}
              - *89
              - *90
              - *91
              - *92
              - *93
              - *94
              - *95
              - *83
              - *96
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 685, function: exec_cache, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql_adapter.rb, line: 651, function: execute_and_clear, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/postgresql/database_statements.rb, line: 55, function: exec_query, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract/database_statements.rb, line: 536, function: select_prepared, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract/database_statements.rb, line: 67, function: select_all, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/connection_adapters/abstract/query_cache.rb, line: 103, function: select_all, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/querying.rb, line: 47, function: find_by_sql, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/statement_cache.rb, line: 150, function: execute, is_package: false}
              - {file: activerecord (6.1.7.10) lib/active_record/core.rb, line: 352, function: find, is_package: false}
              - &149 {file: rails_shop.rb, line: 26, function: create, is_package: false}
              - *97
              - *98
              - *99
              - *100
              - *84
              - *101
              - *102
              - *103
              - *104
              - *83
              - *105
              - *106
              - *107
              - *108
              - *109
              - *110
              - *111
              - *112
              - *113
              - *114
              - *115
              - *116
              - *117
              - *118
              - *119
              - *120
              - *121
              - *122
              - *123
              - *124
              - *125
              - *126
              - *127
              - *84
              - *128
              - *85
              - *129
              - *130
              - *131
              - *132
              - *133
              - *134
              - *135
              - *136
              - *137
              - *138
              - *85
              - *139
              - *140
              - *141
              - *142
              - *143
              - *144
              - *145
              - *146
              - *147
              - *148
          naming_table: [[3714387039, *149], [134625670, *150]]
        fix: Untried
  unchecked: []
  aborted: null
