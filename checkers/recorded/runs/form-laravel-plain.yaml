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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 50]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &35 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &2 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'URhObg7Ot92peZNjtr41gfWuSMIRJjzVQ1PJjeF5'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, user_id, ip_address, user_agent, payload, last_activity], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &4 {Sql: [[select "stock" from "products" where "id" = $1 limit 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &12 {Sql: [[update "products" set "stock" = $1 where ("id" = $2), ["4", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &17 {Sql: [[insert into "orders" ("buyer") values ($1) returning "id", ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *2
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiYkdHNDd\u2026'", "1798745008", 'NULL', "'127.0.0.1'", "''", "'URhObg7Ot92peZNjtr41gfWuSMIRJjzVQ1PJjeF5'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &5 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'kCNelSjwO9ptVwD00iqTeIBKpHTkS1FNo2wK82HG'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &16 {Sql: [[update "products" set "stock" = $1 where ("id" = $2), ["3", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: &13 {Sql: [[insert into "orders" ("buyer") values ($1) returning "id", ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiY3A5UjB\u2026'", "1798745009", 'NULL', "'127.0.0.1'", "''", "'kCNelSjwO9ptVwD00iqTeIBKpHTkS1FNo2wK82HG'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &44 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &45
        - &61 [{id: &25 {actor: A, label: 2912185074, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &26 {actor: A, label: 214576589, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &75 [{id: &27 {actor: A, label: 1125974077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &28 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &29 {actor: A, label: 2912185074, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &30 {actor: A, label: 3142124605, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &19 {actor: B, label: 2912185074, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &20 {actor: B, label: 214576589, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &21 {actor: B, label: 1125974077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &22 {actor: B, label: 3151572296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &23 {actor: B, label: 2912185074, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &24 {actor: B, label: 3142124605, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20151/orders/3
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/3'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/3</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/3\">http://127.0.0.1:20151/orders/3</a>.\n    </body>\n</html>"
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:25612/orders/4
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/4'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/4</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/4\">http://127.0.0.1:25612/orders/4</a>.\n    </body>\n</html>"
        endings: &31 {A: &6 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798745008.7344296, length: 0.38603758811950684}
          changes:
          - {table: &7 {name: orders, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *7, row: ["4", "2"], count: 1}
          - &32
            table: &9
              name: products
              columns: [*8, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["1", "3", "0"]
            count: 1
          - &33
            table: *9
            row: ["1", "5", "0"]
            count: -1
          - table: &10
              name: sessions
              columns: [*8, {name: user_id, is_key: false, data_type: "", is_generated: false}, {name: ip_address, is_key: false, data_type: "", is_generated: false}, {name: user_agent, is_key: false, data_type: "", is_generated: false}, {name: payload, is_key: false, data_type: "", is_generated: false}, {name: last_activity, is_key: false, data_type: "", is_generated: false}]
              quoted: public.sessions
              is_view: false
            row: [URhObg7Ot92peZNjtr41gfWuSMIRJjzVQ1PJjeF5, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiYkdHNDdNd2tYOG9LdWlTZmdQNlpFVm9MbjR5aDlUZ2ZjVUpCSmpiZCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745008"]
            count: 1
          - table: *10
            row: [kCNelSjwO9ptVwD00iqTeIBKpHTkS1FNo2wK82HG, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiY3A5UjBkQXc5NEhFRXBJUW13TGtmaDNUNzY1cVdpbklsM01MNm8zMyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745009"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [19439, 20151, 21095, 25612, 34717, 34859, 35567, 36065, 36813, 37793, 38751, 39257, 39981, 41465, 42275, 43027, 43619, 44363, 44411, 45323, 45815, 46811]
          delay_queues: []
          has_unread_keys: false
      - plan: &46 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'4HkT5TcMr0plbtdLX8RYRUHSOuLQDuMgmeCN9UQm'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3dtY21\u2026'", "1798745009", 'NULL', "'127.0.0.1'", "''", "'4HkT5TcMr0plbtdLX8RYRUHSOuLQDuMgmeCN9UQm'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'5bLpPTsMaK7ZDR2J7OXZi5ag1hCiuCSSVUB6TxcL'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiYUE1STd\u2026'", "1798745009", 'NULL', "'127.0.0.1'", "''", "'5bLpPTsMaK7ZDR2J7OXZi5ag1hCiuCSSVUB6TxcL'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &56
        - &87 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &88 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &91 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:25612/orders/5
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/5'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/5</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/5\">http://127.0.0.1:25612/orders/5</a>.\n    </body>\n</html>"
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20151/orders/6
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/6'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/6</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/6\">http://127.0.0.1:20151/orders/6</a>.\n    </body>\n</html>"
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745009.1653686, length: 0.4320485591888428}
          changes:
          - {table: *7, row: ["5", "2"], count: 1}
          - {table: *7, row: ["6", "1"], count: 1}
          - *32
          - *33
          - table: *10
            row: ["4HkT5TcMr0plbtdLX8RYRUHSOuLQDuMgmeCN9UQm", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3dtY21Jd01VUXRScGk2Z2tzTnFIODI3RWlRakF1a0FlbFNWRFBBUCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745009"]
            count: 1
          - table: *10
            row: ["5bLpPTsMaK7ZDR2J7OXZi5ag1hCiuCSSVUB6TxcL", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiYUE1STdGREl2aERGSWF4eFR3UjY1YnFNbXFRUkx2MHVyWm9BQ1FYcSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745009"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps:
        - &39 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'hJxRR8Zi3QdSJANBqodzvF2sU71s4V6psL6OYJVy'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - *38
        - *39
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiNXRrakN\u2026'", "1798745002", 'NULL', "'127.0.0.1'", "''", "'hJxRR8Zi3QdSJANBqodzvF2sU71s4V6psL6OYJVy'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'y8Zafh3kNU86ltuYNEaPnrnBxWErhaYCbqQHRkjZ'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *40
        - *41
        - *42
        - *43
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoid0tOQ25\u2026'", "1798745004", 'NULL', "'127.0.0.1'", "''", "'y8Zafh3kNU86ltuYNEaPnrnBxWErhaYCbqQHRkjZ'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *44
        trace: *45
        reached: 0
        exchanges:
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20151/orders/1
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/1'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/1</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/1\">http://127.0.0.1:20151/orders/1</a>.\n    </body>\n</html>"
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:25612/orders/2
          is_dropped: false
          is_graphql: false
          sets_cookie: true
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/2'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/2</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/2\">http://127.0.0.1:25612/orders/2</a>.\n    </body>\n</html>"
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745000.8557835, length: 3.8344523906707764}
          changes:
          - {table: *7, row: ["1", "1"], count: 1}
          - {table: *7, row: ["2", "2"], count: 1}
          - *32
          - *33
          - table: *10
            row: [hJxRR8Zi3QdSJANBqodzvF2sU71s4V6psL6OYJVy, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiNXRrakNVY0pDQjdtQTk3YjN5cDB2ZllqRXl2Sjh4SjdINVl3V1ZqcyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745002"]
            count: 1
          - table: *10
            row: [y8Zafh3kNU86ltuYNEaPnrnBxWErhaYCbqQHRkjZ, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoid0tOQ25xallCMlRPOURPc1dLUjVadlNWUU04UER1Rk5Fc0NBb0JDMyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745004"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *46
          fault: null
          steps:
          - &50 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'LRXOIpaV670L3i1TQACAfS5e3xaslyexHU4qowGY'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          - *49
          - *50
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiRFBUa2Q\u2026'", "1798745010", 'NULL', "'127.0.0.1'", "''", "'LRXOIpaV670L3i1TQACAfS5e3xaslyexHU4qowGY'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &54 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'3ruqiiSOZ9nsT6xIkE0pGiPQ3qL4SgQNdvFOvlYg'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *51
          - *52
          - *53
          - *54
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiVEZOWkd\u2026'", "1798745010", 'NULL', "'127.0.0.1'", "''", "'3ruqiiSOZ9nsT6xIkE0pGiPQ3qL4SgQNdvFOvlYg'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *55
          trace: *56
          reached: 0
          exchanges:
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:25612/orders/9
            is_dropped: false
            is_graphql: false
            sets_cookie: true
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/9'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/9</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/9\">http://127.0.0.1:25612/orders/9</a>.\n    </body>\n</html>"
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20151/orders/10
            is_dropped: false
            is_graphql: false
            sets_cookie: true
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/10'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/10</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/10\">http://127.0.0.1:20151/orders/10</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745010.1977217, length: 0.37560510635375977}
            changes:
            - {table: *7, row: ["10", "1"], count: 1}
            - {table: *7, row: ["9", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: ["3ruqiiSOZ9nsT6xIkE0pGiPQ3qL4SgQNdvFOvlYg", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiVEZOWkdVNUlSYWU2R3p6cjV1SzBVOEYxdW84RG5XcERFZHNqR2lkZCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745010"]
              count: 1
            - table: *10
              row: [LRXOIpaV670L3i1TQACAfS5e3xaslyexHU4qowGY, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiRFBUa2Qxd0Fxc0p1RXM4S1l3dndwQWZ5SXd0MVVIRHI3a09wckFyeiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745010"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps:
          - &57 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'idSxXlFUwyiqI0jrdQLvJkuuTXZzFTOG3MZBGdJd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *38
          - *57
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiUE5DSHE\u2026'", "1798745011", 'NULL', "'127.0.0.1'", "''", "'idSxXlFUwyiqI0jrdQLvJkuuTXZzFTOG3MZBGdJd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'6z55SCURPz8Ad96JqgnnxNL0E1aNHBk8ZJDqm9SM'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - *42
          - *58
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiTm10dmQ\u2026'", "1798745012", 'NULL', "'127.0.0.1'", "''", "'6z55SCURPz8Ad96JqgnnxNL0E1aNHBk8ZJDqm9SM'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *44
          trace: *45
          reached: 0
          exchanges:
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20151/orders/15
            is_dropped: false
            is_graphql: false
            sets_cookie: true
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/15'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/15</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/15\">http://127.0.0.1:20151/orders/15</a>.\n    </body>\n</html>"
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:25612/orders/16
            is_dropped: false
            is_graphql: false
            sets_cookie: true
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/16'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/16</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/16\">http://127.0.0.1:25612/orders/16</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745011.7002418, length: 0.5803248882293701}
            changes:
            - {table: *7, row: ["15", "1"], count: 1}
            - {table: *7, row: ["16", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: ["6z55SCURPz8Ad96JqgnnxNL0E1aNHBk8ZJDqm9SM", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiTm10dmQxb1dCb1k3YTNNWVhVNDM2VExPTUpVVkZDcEJIZ1N4eVBORiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745012"]
              count: 1
            - table: *10
              row: [idSxXlFUwyiqI0jrdQLvJkuuTXZzFTOG3MZBGdJd, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiUE5DSHE3Q0JZNDNpWEZkb0lLOExQdmZMUXpCMllxZmFTNkFzOGNxMSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745011"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &63 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - &60 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'zzpvb4PpS9kmU2v6OwyDANUQ33OQTy3ozFrgfkr0'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - &59 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'ave2bpCTRFxoM6n4gBqRXPgn8cyj2xSEAsSlbgy7'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            - *59
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiTEtLc3V\u2026'", "1798745010", 'NULL', "'127.0.0.1'", "''", "'ave2bpCTRFxoM6n4gBqRXPgn8cyj2xSEAsSlbgy7'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *60
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiVEhrdlB\u2026'", "1798745010", 'NULL', "'127.0.0.1'", "''", "'zzpvb4PpS9kmU2v6OwyDANUQ33OQTy3ozFrgfkr0'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &68 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &69
            - *61
            - *62
            - [&76 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&77 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&78 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&79 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&80 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&81 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&82 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &83 [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &84 [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/8
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/8'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/8</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/8\">http://127.0.0.1:20151/orders/8</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/7
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/7'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/7</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/7\">http://127.0.0.1:25612/orders/7</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745009.7051365, length: 0.44301676750183105}
              changes:
              - {table: *7, row: ["7", "2"], count: 1}
              - {table: *7, row: ["8", "1"], count: 1}
              - &70
                table: *9
                row: ["1", "4", "0"]
                count: 1
              - *33
              - table: *10
                row: [ave2bpCTRFxoM6n4gBqRXPgn8cyj2xSEAsSlbgy7, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiTEtLc3VjZXRzc3VHSU1Ic2REOXZpd1dpMU9yN2JKQTVhajhxZ2FXVCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745010"]
                count: 1
              - table: *10
                row: [zzpvb4PpS9kmU2v6OwyDANUQ33OQTy3ozFrgfkr0, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiVEhrdlBEVDhUMkNDWXo3c2VCYkxVZmlNRnJ6bkhKZGloVXpZS2Q1RSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745010"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *63
            fault: null
            steps:
            - &67 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'K8CLNrqPHMIW9fwCTN3lBlCpDnYB014k66GjNuhv'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - &66 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'QS9yXHK55DtHeWchpuuZaPaOdO2EKYsvFOZL0CID'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - *65
            - *42
            - *66
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiN1VQVXp\u2026'", "1798745011", 'NULL', "'127.0.0.1'", "''", "'QS9yXHK55DtHeWchpuuZaPaOdO2EKYsvFOZL0CID'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *67
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoidzJyMnU\u2026'", "1798745011", 'NULL', "'127.0.0.1'", "''", "'K8CLNrqPHMIW9fwCTN3lBlCpDnYB014k66GjNuhv'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *68
            trace: *69
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/12
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/12'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/12</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/12\">http://127.0.0.1:20151/orders/12</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/11
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/11'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/11</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/11\">http://127.0.0.1:25612/orders/11</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745010.715126, length: 0.45061707496643066}
              changes:
              - {table: *7, row: ["11", "2"], count: 1}
              - {table: *7, row: ["12", "1"], count: 1}
              - *70
              - *33
              - table: *10
                row: [K8CLNrqPHMIW9fwCTN3lBlCpDnYB014k66GjNuhv, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoidzJyMnUyMThDNzNrSVQyM2t6bUg5N3Y2U3Y2NXVRRnVXTVltblkyWSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745011"]
                count: 1
              - table: *10
                row: [QS9yXHK55DtHeWchpuuZaPaOdO2EKYsvFOZL0CID, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiN1VQVXppSkp6M3FHczlybFlRSTV5R25GbnBueGdXT2MwYklxOHhnYSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745011"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          - plan: *63
            fault: null
            steps:
            - &72 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'XB5Aqsj79LigMJBx3zlql1z3zizdAxfFtjd2bWWN'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - &71 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'vC6cZv1b4GzbLf8Z4fEKsRZKk2VLZVZTmsznGjyh'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - *65
            - *42
            - *71
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiVXRLcHJ\u2026'", "1798745011", 'NULL', "'127.0.0.1'", "''", "'vC6cZv1b4GzbLf8Z4fEKsRZKk2VLZVZTmsznGjyh'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *72
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoic1RvUmJ\u2026'", "1798745011", 'NULL', "'127.0.0.1'", "''", "'XB5Aqsj79LigMJBx3zlql1z3zizdAxfFtjd2bWWN'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *68
            trace: *69
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/14
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/14'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/14</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/14\">http://127.0.0.1:20151/orders/14</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/13
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/13'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/13</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/13\">http://127.0.0.1:25612/orders/13</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745011.2178352, length: 0.44690966606140137}
              changes:
              - {table: *7, row: ["13", "2"], count: 1}
              - {table: *7, row: ["14", "1"], count: 1}
              - *70
              - *33
              - table: *10
                row: [XB5Aqsj79LigMJBx3zlql1z3zizdAxfFtjd2bWWN, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoic1RvUmJBVGhPdlg5NHpEejVRZmFaTXFiMGRXOWJmNlltalY2VmRQSiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745011"]
                count: 1
              - table: *10
                row: [vC6cZv1b4GzbLf8Z4fEKsRZKk2VLZVZTmsznGjyh, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiVXRLcHJmUVBWazl4YnFlWTRoeURIN3gxUnpmVGp2ZzZhSnByRWtHOCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745011"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *26, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - &74 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'v3iLR4Be3BhxXJjfZzY5186Cp0LQ5aYvZyyyy7MO'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            - &73 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'n34Wan4IfCNlyKfhjqJegK4sLEmMlwuqWPQ5xQxO'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - *42
            - *73
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSXdJZ3R\u2026'", "1798745013", 'NULL', "'127.0.0.1'", "''", "'n34Wan4IfCNlyKfhjqJegK4sLEmMlwuqWPQ5xQxO'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiQXdEbm5\u2026'", "1798745013", 'NULL', "'127.0.0.1'", "''", "'v3iLR4Be3BhxXJjfZzY5186Cp0LQ5aYvZyyyy7MO'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *61
            - *62
            - *75
            - [*76, 4]
            - [*77, 5]
            - [*78, 6]
            - [*79, 7]
            - [*80, 8]
            - [*81, 9]
            - [*82, 3]
            - *83
            - *84
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/20
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/20'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/20</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/20\">http://127.0.0.1:20151/orders/20</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/19
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/19'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/19</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/19\">http://127.0.0.1:25612/orders/19</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745013.0355313, length: 0.5782163143157959}
              changes:
              - {table: *7, row: ["19", "2"], count: 1}
              - {table: *7, row: ["20", "1"], count: 1}
              - *32
              - *33
              - table: *10
                row: [n34Wan4IfCNlyKfhjqJegK4sLEmMlwuqWPQ5xQxO, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSXdJZ3R6R3RmRlVVSEVWZTVQaFlRTGtxSEFmcmdRQTVkeGZ6QkxGaiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745013"]
                count: 1
              - table: *10
                row: [v3iLR4Be3BhxXJjfZzY5186Cp0LQ5aYvZyyyy7MO, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiQXdEbm55bGNPTXhSR2hFZFpQak5manZmUGNOcW5BWnhSSmxPVDFOUSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745013"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - &86 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'9uxIhfIotZ8myGWzSPQFFDeyU37fxpa8FLFVcK7w'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - &85 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'yznOlyz7YF9wnCj53j0z52FGp5LC4qkrDqFTwmBq'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *85
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3ZpN3B\u2026'", "1798745015", 'NULL', "'127.0.0.1'", "''", "'yznOlyz7YF9wnCj53j0z52FGp5LC4qkrDqFTwmBq'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *86
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3cxN2R\u2026'", "1798745015", 'NULL', "'127.0.0.1'", "''", "'9uxIhfIotZ8myGWzSPQFFDeyU37fxpa8FLFVcK7w'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *87
            - *88
            - [&92 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&93 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&94 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&95 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&96 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&97 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&98 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &99 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &100 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges:
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/28
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/28'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/28</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/28\">http://127.0.0.1:25612/orders/28</a>.\n    </body>\n</html>"
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/27
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/27'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/27</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/27\">http://127.0.0.1:20151/orders/27</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745015.1636717, length: 0.26506948471069336}
              changes:
              - {table: *7, row: ["27", "1"], count: 1}
              - {table: *7, row: ["28", "2"], count: 1}
              - *70
              - *33
              - table: *10
                row: ["9uxIhfIotZ8myGWzSPQFFDeyU37fxpa8FLFVcK7w", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3cxN2ROdzhuWDg0b050UGZPU1RvY1NvVTFsOXE5Wm9Cc1laTFg0aSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745015"]
                count: 1
              - table: *10
                row: [yznOlyz7YF9wnCj53j0z52FGp5LC4qkrDqFTwmBq, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiV3ZpN3BXMm05WE8zQmtWSk1jM0VhdVVMdGZEZ2NWTDYyS1BLYXhvaiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745015"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - &90 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'JGQ1nxaAuMAuXkGYpl4uJE7nrmhcOdW6KgxIJfnQ'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *49
            - &89 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'5E45E6QQBkxZLNsiWOr3eq6q93zzanH5xyiMnK05'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *52
            - *53
            - *89
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiNmZKOGh\u2026'", "1798745015", 'NULL', "'127.0.0.1'", "''", "'5E45E6QQBkxZLNsiWOr3eq6q93zzanH5xyiMnK05'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiTVc2Smx\u2026'", "1798745015", 'NULL', "'127.0.0.1'", "''", "'JGQ1nxaAuMAuXkGYpl4uJE7nrmhcOdW6KgxIJfnQ'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *87
            - *88
            - *91
            - [*92, 4]
            - [*93, 5]
            - [*94, 6]
            - [*95, 7]
            - [*96, 8]
            - [*97, 9]
            - [*98, 3]
            - *99
            - *100
            reached: 1
            exchanges:
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:25612/orders/30
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:25612/orders/30'\" />\n\n        <title>Redirecting to http://127.0.0.1:25612/orders/30</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:25612/orders/30\">http://127.0.0.1:25612/orders/30</a>.\n    </body>\n</html>"
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20151/orders/29
              is_dropped: false
              is_graphql: false
              sets_cookie: true
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20151/orders/29'\" />\n\n        <title>Redirecting to http://127.0.0.1:20151/orders/29</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20151/orders/29\">http://127.0.0.1:20151/orders/29</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745015.4787066, length: 0.3903937339782715}
              changes:
              - {table: *7, row: ["29", "1"], count: 1}
              - {table: *7, row: ["30", "2"], count: 1}
              - *32
              - *33
              - table: *10
                row: ["5E45E6QQBkxZLNsiWOr3eq6q93zzanH5xyiMnK05", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiNmZKOGhieXZ6ckdFanN2eG9Tbkh1WXdrVXJvbm1jVGJjMkdLU1cydSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745015"]
                count: 1
              - table: *10
                row: [JGQ1nxaAuMAuXkGYpl4uJE7nrmhcOdW6KgxIJfnQ, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiTVc2Smx1bVkxTGtYcUNxT1pLeWFyN0RIWm1KOFhqdGJZbWpRTXAwYSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798745015"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups:
    - - race
      - 1
      - window_end: update products set stock = 4 where (id = 1)
        sources:
          was_tried: true
          traces: [[*26, [&102 {file: laravel_shop.php, line: 41, function: null, is_package: false}, &101 {file: laravel_shop.php, line: 52, function: null, is_package: false}]], [*27, [&103 {file: laravel_shop.php, line: 43, function: null, is_package: false}, *101]]]
          naming_table: [[214576589, *102], [1125974077, *103]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
