Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [django_session, orders, products, sessions], indirect: [], routines: [], committing: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[plain, plain], false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [4, 30]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &2 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'yDirNaLTak3GCplBf6aX9bwpdtLn6TLDxIRhn3h1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, user_id, ip_address, user_agent, payload, last_activity], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &4 {Sql: [[select "stock" from "products" where "id" = $1 limit 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &12 {Sql: [[update "products" set "stock" = $1 where ("id" = $2), ["4", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &17 {Sql: [[insert into "orders" ("buyer") values ($1) returning "id", ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *2
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiMHdRc2F\u2026'", "1798581296", 'NULL', "'127.0.0.1'", "''", "'yDirNaLTak3GCplBf6aX9bwpdtLn6TLDxIRhn3h1'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &5 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'ZQrdc8Ln5xINtSwgOPT0zs2eB4IOKBWfx7dbXGwv'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: &16 {Sql: [[update "products" set "stock" = $1 where ("id" = $2), ["3", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: &13 {Sql: [[insert into "orders" ("buyer") values ($1) returning "id", ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiUVByZlc\u2026'", "1798581296", 'NULL', "'127.0.0.1'", "''", "'ZQrdc8Ln5xINtSwgOPT0zs2eB4IOKBWfx7dbXGwv'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &49
        - &63 [&79 {id: &25 {actor: A, label: 2912185074, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &101 [&64 {id: &26 {actor: A, label: 214576589, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &115 [&65 {id: &27 {actor: A, label: 1125974077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&66 {id: &28 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&67 {id: &29 {actor: A, label: 2912185074, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&68 {id: &30 {actor: A, label: 3142124605, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&69 {id: &19 {actor: B, label: 2912185074, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &70 [{id: &20 {actor: B, label: 214576589, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &71 [{id: &21 {actor: B, label: 1125974077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &72 [{id: &22 {actor: B, label: 3151572296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &73 [{id: &23 {actor: B, label: 2912185074, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &74 [{id: &24 {actor: B, label: 3142124605, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:22301/orders/3
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/3'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/3</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/3\">http://127.0.0.1:22301/orders/3</a>.\n    </body>\n</html>"
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20571/orders/4
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/4'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/4</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/4\">http://127.0.0.1:20571/orders/4</a>.\n    </body>\n</html>"
        endings: &31 {A: &6 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798581296.4136412, length: 0.3465723991394043}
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
            row: [ZQrdc8Ln5xINtSwgOPT0zs2eB4IOKBWfx7dbXGwv, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiUVByZlc5OFRoRkFlM1VKSXpIdHFmaDdROWZnTVhiazNmTm1oWDlLeiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581296"]
            count: 1
          - table: *10
            row: [yDirNaLTak3GCplBf6aX9bwpdtLn6TLDxIRhn3h1, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiMHdRc2F0R2FtaHd6VkE4alhMSTM5NmhLY01VMUlPU2F0Ullna3BXTiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581296"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &14 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'piorkjsbEnGYSrnrmQKblH9w6cH8ktwdy0GnDStL'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiM1Z6blB\u2026'", "1798581297", 'NULL', "'127.0.0.1'", "''", "'piorkjsbEnGYSrnrmQKblH9w6cH8ktwdy0GnDStL'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'69QUJpjgihsrf8KR7sZxO1g7QWeP6W06mpbB34GC'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoicXBDeG9\u2026'", "1798581297", 'NULL', "'127.0.0.1'", "''", "'69QUJpjgihsrf8KR7sZxO1g7QWeP6W06mpbB34GC'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &55 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &56
        - &111 [&87 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &112 [&88 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &127 [&89 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&90 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&91 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&92 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&93 {id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &94 [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - &95 [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - &96 [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - &97 [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - &98 [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges:
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20571/orders/5
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/5'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/5</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/5\">http://127.0.0.1:20571/orders/5</a>.\n    </body>\n</html>"
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:22301/orders/6
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/6'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/6</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/6\">http://127.0.0.1:22301/orders/6</a>.\n    </body>\n</html>"
        endings: *31
        logs: {}
        state:
          clock: {start: 1798581296.8111157, length: 0.3924601078033447}
          changes:
          - {table: *7, row: ["5", "2"], count: 1}
          - {table: *7, row: ["6", "1"], count: 1}
          - *32
          - *33
          - table: *10
            row: ["69QUJpjgihsrf8KR7sZxO1g7QWeP6W06mpbB34GC", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoicXBDeG9JSXVLNWQ2bUxubVVXN2l4Q01wTXNvVnpoeU1ic00wb0t2WCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581297"]
            count: 1
          - table: *10
            row: [piorkjsbEnGYSrnrmQKblH9w6cH8ktwdy0GnDStL, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiM1Z6blBNamNtUmZFbXNLOW1hYkhqekhOd2hrSWo0M09Bc1VJQnpTWSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581297"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - &37 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'cc0i3S576EEKIUXh2NYsoj6fy8pEbL2aG4OKj6N3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *35
        - *36
        - *37
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiblVjRGh\u2026'", "1798581297", 'NULL', "'127.0.0.1'", "''", "'cc0i3S576EEKIUXh2NYsoj6fy8pEbL2aG4OKj6N3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: A, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:22301/orders/7', is_dropped: false, body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/7'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/7</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/7\">http://127.0.0.1:22301/orders/7</a>.\n    </body>\n</html>"}]
        endings: {A: *6}
        logs: {}
        state:
          clock: {start: 1798581297.2287219, length: 0.16481804847717285}
          changes:
          - {table: *7, row: ["7", "1"], count: 1}
          - &42
            table: *9
            row: ["1", "4", "0"]
            count: 1
          - *33
          - table: *10
            row: [cc0i3S576EEKIUXh2NYsoj6fy8pEbL2aG4OKj6N3, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiblVjRGhkRDh1UENsMXo1Uk1DWlh1NUhhYmZEZXZmSVZOTFRvQ2hDVCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581297"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - &41 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'pPYMfZPHeQN8g3DCVidh2uBqcswQ2gqp3wdT3zfN'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - *39
        - *40
        - *41
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiQXpsY29\u2026'", "1798581297", 'NULL', "'127.0.0.1'", "''", "'pPYMfZPHeQN8g3DCVidh2uBqcswQ2gqp3wdT3zfN'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /buy/plain, status: 302, location: 'http://127.0.0.1:20571/orders/8', is_dropped: false, body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/8'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/8</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/8\">http://127.0.0.1:20571/orders/8</a>.\n    </body>\n</html>"}]
        endings: {B: *6}
        logs: {}
        state:
          clock: {start: 1798581297.424005, length: 0.23707914352416992}
          changes:
          - {table: *7, row: ["8", "2"], count: 1}
          - *42
          - *33
          - table: *10
            row: [pPYMfZPHeQN8g3DCVidh2uBqcswQ2gqp3wdT3zfN, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiQXpsY29jUzJGbG9vTEZEallxakp5Y3lyZkFKdVdRTFo1YnI4NXlLViI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581297"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &43 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'Rt8oSBatLpkdErbEmdwggBc1eGoXzzljezNYfcja'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *35
        - *36
        - *43
        - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiRmU3QTB\u2026'", "1798581297", 'NULL', "'127.0.0.1'", "''", "'Rt8oSBatLpkdErbEmdwggBc1eGoXzzljezNYfcja'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'pZ3Dw6iGvrrY8qCG6b7CWFqpyqdkP7jec1nDsLbZ'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *44
        - *45
        - *46
        - *47
        - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiUTRCTk1\u2026'", "1798581298", 'NULL', "'127.0.0.1'", "''", "'pZ3Dw6iGvrrY8qCG6b7CWFqpyqdkP7jec1nDsLbZ'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *48
        trace: *49
        reached: 0
        exchanges:
        - slot: A
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:22301/orders/9
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/9'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/9</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/9\">http://127.0.0.1:22301/orders/9</a>.\n    </body>\n</html>"
        - slot: B
          request: POST /buy/plain
          status: 302
          location: http://127.0.0.1:20571/orders/10
          is_dropped: false
          body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/10'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/10</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/10\">http://127.0.0.1:20571/orders/10</a>.\n    </body>\n</html>"
        endings: *31
        logs: {}
        state:
          clock: {start: 1798581297.7771232, length: 0.365328311920166}
          changes:
          - {table: *7, row: ["10", "2"], count: 1}
          - {table: *7, row: ["9", "1"], count: 1}
          - *32
          - *33
          - table: *10
            row: [Rt8oSBatLpkdErbEmdwggBc1eGoXzzljezNYfcja, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiRmU3QTBQdHNnWmZmMmVSRm1Cd3g5NlNMVnFoUmh4S1l6MEpEVUppbSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581297"]
            count: 1
          - table: *10
            row: [pZ3Dw6iGvrrY8qCG6b7CWFqpyqdkP7jec1nDsLbZ, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiUTRCTk16Q3FWYmoyb1hhQmI4N2x3WHhTN3NJV0xBcDFVMFU5UG1hMCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581298"]
            count: 1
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
          steps:
          - &50 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'Sg2136U4O7rjXGJRoQEcq9Yl7Fo4xLbbIpseShQl'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          - *50
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoia3d2Tlp\u2026'", "1798581298", 'NULL', "'127.0.0.1'", "''", "'Sg2136U4O7rjXGJRoQEcq9Yl7Fo4xLbbIpseShQl'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &54 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'ZU2xjTgG4yhu2SrOBCV8aUBPIftbgDWo7XjE9V5E'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *51
          - *52
          - *53
          - *54
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoib043aHV\u2026'", "1798581298", 'NULL', "'127.0.0.1'", "''", "'ZU2xjTgG4yhu2SrOBCV8aUBPIftbgDWo7XjE9V5E'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *55
          trace: *56
          reached: 0
          exchanges:
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/13
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/13'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/13</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/13\">http://127.0.0.1:20571/orders/13</a>.\n    </body>\n</html>"
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/14
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/14'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/14</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/14\">http://127.0.0.1:22301/orders/14</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581298.6190717, length: 0.3570289611816406}
            changes:
            - {table: *7, row: ["13", "2"], count: 1}
            - {table: *7, row: ["14", "1"], count: 1}
            - *32
            - *33
            - table: *10
              row: [Sg2136U4O7rjXGJRoQEcq9Yl7Fo4xLbbIpseShQl, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoia3d2TlpjMktVZTEwREp3bU5hTHZjVjNheXFUNVdRbTdqSWZsOFVQYyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581298"]
              count: 1
            - table: *10
              row: [ZU2xjTgG4yhu2SrOBCV8aUBPIftbgDWo7XjE9V5E, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoib043aHVXYUhLMU9GWmk0aG40UlJYa3BiUGdoaEZFNGhRTFVwSHZFaSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581298"]
              count: 1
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
          - &57 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'gAiJOW9SSrnAbjaWo3w2zcEFZELMMh0M0zoFAgAC'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          - *36
          - *57
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoidEtXRFM\u2026'", "1798581299", 'NULL', "'127.0.0.1'", "''", "'gAiJOW9SSrnAbjaWo3w2zcEFZELMMh0M0zoFAgAC'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &58 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'ZsJ2SchqFX4GHRWN6T3ILttwInczwqykUmRd3OsW'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - *58
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoibE1VQkU\u2026'", "1798581299", 'NULL', "'127.0.0.1'", "''", "'ZsJ2SchqFX4GHRWN6T3ILttwInczwqykUmRd3OsW'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges:
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/15
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/15'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/15</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/15\">http://127.0.0.1:22301/orders/15</a>.\n    </body>\n</html>"
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/16
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/16'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/16</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/16\">http://127.0.0.1:20571/orders/16</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581299.0599427, length: 0.31348443031311035}
            changes:
            - {table: *7, row: ["15", "1"], count: 1}
            - {table: *7, row: ["16", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: [ZsJ2SchqFX4GHRWN6T3ILttwInczwqykUmRd3OsW, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoibE1VQkU1d1lETHNuUzRiZ1FydjFYNHlBUTBxS0pEbWxvcmdqM1R1NSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581299"]
              count: 1
            - table: *10
              row: [gAiJOW9SSrnAbjaWo3w2zcEFZELMMh0M0zoFAgAC, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoidEtXRFMyN09ZbHpjWGhWOGxsUWFXc2czWlhHZlNsa1AzNkx3aDZUeiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581299"]
              count: 1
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
          - &59 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'AYLHz7vWJhosgGaEoCvtTjkdD61wHFi9rQJe0KDT'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          - *59
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSG5UMG9\u2026'", "1798581299", 'NULL', "'127.0.0.1'", "''", "'AYLHz7vWJhosgGaEoCvtTjkdD61wHFi9rQJe0KDT'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'hgFiCDa5ERg8n2OwZvc08W4vvNRsFUamQXE7Ijvh'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *51
          - *52
          - *53
          - *60
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiMmY4ekd\u2026'", "1798581299", 'NULL', "'127.0.0.1'", "''", "'hgFiCDa5ERg8n2OwZvc08W4vvNRsFUamQXE7Ijvh'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *55
          trace: *56
          reached: 0
          exchanges:
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/17
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/17'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/17</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/17\">http://127.0.0.1:20571/orders/17</a>.\n    </body>\n</html>"
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/18
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/18'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/18</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/18\">http://127.0.0.1:22301/orders/18</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581299.423678, length: 0.4100492000579834}
            changes:
            - {table: *7, row: ["17", "2"], count: 1}
            - {table: *7, row: ["18", "1"], count: 1}
            - *32
            - *33
            - table: *10
              row: [AYLHz7vWJhosgGaEoCvtTjkdD61wHFi9rQJe0KDT, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSG5UMG9LYjVhdG91RmpBSGhNWUhkckF5OVhIZExiRDZZNUQ4bGM4ZyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581299"]
              count: 1
            - table: *10
              row: [hgFiCDa5ERg8n2OwZvc08W4vvNRsFUamQXE7Ijvh, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiMmY4ekdEcVlHU2FmTGttOXRkQWFDT2N2dnpsT3JDRHJ6QW1LZUFkdiI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581299"]
              count: 1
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
          - &61 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'189VKvEVH3kZMYklnjukkuL9VaPoRkRhcYWbjAHo'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &62 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'JvntsavGMeEunBJLLFuq1MvUrlQYdl0ASQtxSFcC'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          - *36
          - *61
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSkVZemR\u2026'", "1798581300", 'NULL', "'127.0.0.1'", "''", "'189VKvEVH3kZMYklnjukkuL9VaPoRkRhcYWbjAHo'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - *62
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoid00yZ2p\u2026'", "1798581300", 'NULL', "'127.0.0.1'", "''", "'JvntsavGMeEunBJLLFuq1MvUrlQYdl0ASQtxSFcC'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - *63
          - &80 [*64, 2]
          - &81 [*65, 3]
          - &82 [*66, 4]
          - &83 [*67, 5]
          - &84 [*68, 6]
          - [*69, 1]
          - *70
          - *71
          - *72
          - *73
          - *74
          reached: 0
          exchanges:
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/19
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/19'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/19</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/19\">http://127.0.0.1:22301/orders/19</a>.\n    </body>\n</html>"
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/20
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/20'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/20</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/20\">http://127.0.0.1:20571/orders/20</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581299.9123456, length: 0.32401251792907715}
            changes:
            - {table: *7, row: ["19", "1"], count: 1}
            - {table: *7, row: ["20", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: ["189VKvEVH3kZMYklnjukkuL9VaPoRkRhcYWbjAHo", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSkVZemR2ekw3MG9EQUNTOTRWT3lTR2lSVW80Z3NWOGNGa2pkVm5KVyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581300"]
              count: 1
            - table: *10
              row: [JvntsavGMeEunBJLLFuq1MvUrlQYdl0ASQtxSFcC, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoid00yZ2pnSzM4OU5nZDlNUzRUZHBvYVd2NDRYcG9zWFRvbjZhbVZSRyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581300"]
              count: 1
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
          - &75 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'Gj9awRpOD5Dpx5xwDVcHyZyM9BCkkRmVgUEPaAi3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          - *36
          - *75
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSkZXYk5\u2026'", "1798581300", 'NULL', "'127.0.0.1'", "''", "'Gj9awRpOD5Dpx5xwDVcHyZyM9BCkkRmVgUEPaAi3'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &76 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'wpvkoCjNus9V7cH8y8AkTOe3AtDrwcenfZYSB3HV'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - *76
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiQmxWcWl\u2026'", "1798581301", 'NULL', "'127.0.0.1'", "''", "'wpvkoCjNus9V7cH8y8AkTOe3AtDrwcenfZYSB3HV'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges:
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/21
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/21'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/21</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/21\">http://127.0.0.1:22301/orders/21</a>.\n    </body>\n</html>"
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/22
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/22'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/22</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/22\">http://127.0.0.1:20571/orders/22</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581300.3365114, length: 1.4396295547485352}
            changes:
            - {table: *7, row: ["21", "1"], count: 1}
            - {table: *7, row: ["22", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: [Gj9awRpOD5Dpx5xwDVcHyZyM9BCkkRmVgUEPaAi3, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSkZXYk5pQ0NLUnpocE5LUWFmU0N4TlVjeHg5S1JvbTUyUURuMHNLNyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581300"]
              count: 1
            - table: *10
              row: [wpvkoCjNus9V7cH8y8AkTOe3AtDrwcenfZYSB3HV, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiQmxWcWlDYmVvbXRoMjh2cmI3cWpTaXNrbTZzNVJQd0FzajhnbVRiNyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581301"]
              count: 1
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
          - &78 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'fRYuCvpa7yTJmpbuMEUXTEPfY8pCmmLwbJ9sAfjZ'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &77 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'mjCyp6lRCypw6s9uFajSRaHdPMfzhK4sGxJphoo9'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *77
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoicThkZml\u2026'", "1798581302", 'NULL', "'127.0.0.1'", "''", "'mjCyp6lRCypw6s9uFajSRaHdPMfzhK4sGxJphoo9'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *78
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSmpqYkZ\u2026'", "1798581302", 'NULL', "'127.0.0.1'", "''", "'fRYuCvpa7yTJmpbuMEUXTEPfY8pCmmLwbJ9sAfjZ'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
          trace:
          - [*79, 1]
          - *80
          - *81
          - *82
          - *83
          - *84
          - [*69, 0]
          - *70
          - *71
          - *72
          - *73
          - *74
          reached: 0
          exchanges:
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/23
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/23'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/23</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/23\">http://127.0.0.1:22301/orders/23</a>.\n    </body>\n</html>"
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/24
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/24'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/24</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/24\">http://127.0.0.1:20571/orders/24</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581301.8175395, length: 0.28499364852905273}
            changes:
            - {table: *7, row: ["23", "1"], count: 1}
            - {table: *7, row: ["24", "2"], count: 1}
            - *32
            - *33
            - table: *10
              row: [fRYuCvpa7yTJmpbuMEUXTEPfY8pCmmLwbJ9sAfjZ, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSmpqYkZ5ZzlLbmhlRFFwcGRIbmtRZTFBMjJNR0YwMlR1SGhwV2NRQSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581302"]
              count: 1
            - table: *10
              row: [mjCyp6lRCypw6s9uFajSRaHdPMfzhK4sGxJphoo9, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoicThkZml4M24wbHVobm00eWxRTW9JRFBsTlYyOXp0YlRSYnEyeE4xNSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581302"]
              count: 1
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
          - &86 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'BSfPAm7aDWnbyuynfY0zIeYTNUQ9iirP39cHSITd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &85 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'hmGbVxB5kpy7D82klPUdDkt7A3mF0pRLTGQxhsIE'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *85
          - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiOWhlZlR\u2026'", "1798581302", 'NULL', "'127.0.0.1'", "''", "'hmGbVxB5kpy7D82klPUdDkt7A3mF0pRLTGQxhsIE'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *86
          - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiY2NncGp\u2026'", "1798581302", 'NULL', "'127.0.0.1'", "''", "'BSfPAm7aDWnbyuynfY0zIeYTNUQ9iirP39cHSITd'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
          trace:
          - [*87, 1]
          - [*88, 2]
          - [*89, 3]
          - [*90, 4]
          - [*91, 5]
          - [*92, 6]
          - [*93, 0]
          - *94
          - *95
          - *96
          - *97
          - *98
          reached: 0
          exchanges:
          - slot: B
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:20571/orders/25
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/25'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/25</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/25\">http://127.0.0.1:20571/orders/25</a>.\n    </body>\n</html>"
          - slot: A
            request: POST /buy/plain
            status: 302
            location: http://127.0.0.1:22301/orders/26
            is_dropped: false
            body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/26'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/26</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/26\">http://127.0.0.1:22301/orders/26</a>.\n    </body>\n</html>"
          endings: *31
          logs: {}
          state:
            clock: {start: 1798581302.1452847, length: 0.5966987609863281}
            changes:
            - {table: *7, row: ["25", "2"], count: 1}
            - {table: *7, row: ["26", "1"], count: 1}
            - *32
            - *33
            - table: *10
              row: [BSfPAm7aDWnbyuynfY0zIeYTNUQ9iirP39cHSITd, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiY2NncGpyVG1mdHpGR3dKRG8ySnowWDVpcjFLYkJyT0VNTVlHR3BKViI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581302"]
              count: 1
            - table: *10
              row: [hmGbVxB5kpy7D82klPUdDkt7A3mF0pRLTGQxhsIE, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiOWhlZlRxOUVKekwxc0hTMDdmdTFBUjJ6NGtpSDVSRWViMHc0V25ZVyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581302"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &102 {order: [A, B], pauses: [*27]}
            fault: null
            steps:
            - &100 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'zmAnseTFccLF6GD9yyXGRhSG1uoVzyXOX6TaOYeX'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - &99 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'qOn1QlV09s8Jjfp7BBcCbUoAdGSYR3GZchgnYdLp'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &103 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &104 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *99
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiREQ1dlN\u2026'", "1798581298", 'NULL', "'127.0.0.1'", "''", "'qOn1QlV09s8Jjfp7BBcCbUoAdGSYR3GZchgnYdLp'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *100
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiQU9BV09\u2026'", "1798581298", 'NULL', "'127.0.0.1'", "''", "'zmAnseTFccLF6GD9yyXGRhSG1uoVzyXOX6TaOYeX'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &107 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &108
            - *63
            - *101
            - [&116 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&117 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&118 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&119 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&120 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&121 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&122 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &123 [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &124 [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:22301/orders/12
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/12'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/12</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/12\">http://127.0.0.1:22301/orders/12</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20571/orders/11
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/11'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/11</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/11\">http://127.0.0.1:20571/orders/11</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798581298.2723398, length: 0.33441853523254395}
              changes:
              - {table: *7, row: ["11", "2"], count: 1}
              - {table: *7, row: ["12", "1"], count: 1}
              - *42
              - *33
              - table: *10
                row: [qOn1QlV09s8Jjfp7BBcCbUoAdGSYR3GZchgnYdLp, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiREQ1dlNoQW5YSHc1UEtiNXlMR0tTb0ZtemlnOWlNRkM3R0VaUGNRViI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581298"]
                count: 1
              - table: *10
                row: [zmAnseTFccLF6GD9yyXGRhSG1uoVzyXOX6TaOYeX, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiQU9BV091T1BWajJLVTZldmJHb2ljb0dwZVhIcFpXdjV3YnA1UTVnMyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581298"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *102
            fault: null
            steps:
            - &106 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'k5ndLlWgTcOYSVvvM9VoJHM6Pe5QwOpY0dYWo9rR'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - &105 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'BtnIwcrDfeXmHxsPfJbJ9FtScpAdLW7XxjnAxtXd'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *103
            - *104
            - *46
            - *105
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoieXVxbXZ\u2026'", "1798581303", 'NULL', "'127.0.0.1'", "''", "'BtnIwcrDfeXmHxsPfJbJ9FtScpAdLW7XxjnAxtXd'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *106
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiekM4YUQ\u2026'", "1798581303", 'NULL', "'127.0.0.1'", "''", "'k5ndLlWgTcOYSVvvM9VoJHM6Pe5QwOpY0dYWo9rR'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *107
            trace: *108
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:22301/orders/28
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/28'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/28</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/28\">http://127.0.0.1:22301/orders/28</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20571/orders/27
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/27'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/27</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/27\">http://127.0.0.1:20571/orders/27</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798581302.8252285, length: 0.6768534183502197}
              changes:
              - {table: *7, row: ["27", "2"], count: 1}
              - {table: *7, row: ["28", "1"], count: 1}
              - *42
              - *33
              - table: *10
                row: [BtnIwcrDfeXmHxsPfJbJ9FtScpAdLW7XxjnAxtXd, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoieXVxbXZ5VGhDSjNsMDBRRGhJZTcybGpMV09YQkt1cDZzeGxWV21ZeCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581303"]
                count: 1
              - table: *10
                row: [k5ndLlWgTcOYSVvvM9VoJHM6Pe5QwOpY0dYWo9rR, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiekM4YUQzdnpZS2llSXFzSmxrN0VCekRyZE5BbVpodFhoUXRpUG94WSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581303"]
                count: 1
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
            plan: {order: [B, A], pauses: [*21]}
            fault: null
            steps:
            - &110 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'3g7OnKF56fzvlfwb9oREGLGw0m8DQ7ZYOhxtXiBk'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - &109 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'kHI7d4bgrXUMK0veE4IQjLGXjXOmWELXcJNsLqOW'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *109
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiaDBJWkp\u2026'", "1798581304", 'NULL', "'127.0.0.1'", "''", "'kHI7d4bgrXUMK0veE4IQjLGXjXOmWELXcJNsLqOW'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *110
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiZ2pXRWt\u2026'", "1798581304", 'NULL', "'127.0.0.1'", "''", "'3g7OnKF56fzvlfwb9oREGLGw0m8DQ7ZYOhxtXiBk'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *111
            - *112
            - [&128 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&129 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&130 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&131 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&132 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&133 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&134 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &135 [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &136 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges:
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20571/orders/30
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/30'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/30</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/30\">http://127.0.0.1:20571/orders/30</a>.\n    </body>\n</html>"
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:22301/orders/29
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/29'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/29</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/29\">http://127.0.0.1:22301/orders/29</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798581303.5919578, length: 0.8928167819976807}
              changes:
              - {table: *7, row: ["29", "1"], count: 1}
              - {table: *7, row: ["30", "2"], count: 1}
              - *42
              - *33
              - table: *10
                row: ["3g7OnKF56fzvlfwb9oREGLGw0m8DQ7ZYOhxtXiBk", null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiZ2pXRWtLdkRSN3N3WVZwcEs1a3ZFVnRJZnJ6aUJtTUNtaWV6QTZHSSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581304"]
                count: 1
              - table: *10
                row: [kHI7d4bgrXUMK0veE4IQjLGXjXOmWELXcJNsLqOW, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiaDBJWkpBOXVGZGpXR1pCQ083UGZLNm1MZXdDWVdEeWI3dHYyVXYyZCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581304"]
                count: 1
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
            plan: {order: [A, B], pauses: [*28]}
            fault: null
            steps:
            - &114 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'qxBGyyPS1ZQ8f1hgJ2biNFdiSr0ByOHNjvEOT26x'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - *36
            - &113 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'Uko7qAibAri27R5j95GYrmlvXxEkcR2Pbh8nYf2D'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - *46
            - *113
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoieWhGcHN\u2026'", "1798581304", 'NULL', "'127.0.0.1'", "''", "'Uko7qAibAri27R5j95GYrmlvXxEkcR2Pbh8nYf2D'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *114
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiSmxyVm5\u2026'", "1798581305", 'NULL', "'127.0.0.1'", "''", "'qxBGyyPS1ZQ8f1hgJ2biNFdiSr0ByOHNjvEOT26x'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *63
            - *101
            - *115
            - [*116, 4]
            - [*117, 5]
            - [*118, 6]
            - [*119, 7]
            - [*120, 8]
            - [*121, 9]
            - [*122, 3]
            - *123
            - *124
            reached: 1
            exchanges:
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:22301/orders/32
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/32'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/32</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/32\">http://127.0.0.1:22301/orders/32</a>.\n    </body>\n</html>"
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20571/orders/31
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/31'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/31</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/31\">http://127.0.0.1:20571/orders/31</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798581304.5477865, length: 0.49428772926330566}
              changes:
              - {table: *7, row: ["31", "2"], count: 1}
              - {table: *7, row: ["32", "1"], count: 1}
              - *32
              - *33
              - table: *10
                row: [Uko7qAibAri27R5j95GYrmlvXxEkcR2Pbh8nYf2D, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoieWhGcHNpVk9Fdno3ZmVKQkNWdndGZ0VnOVNtdWszZnhJSk00Wmt2USI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581304"]
                count: 1
              - table: *10
                row: [qxBGyyPS1ZQ8f1hgJ2biNFdiSr0ByOHNjvEOT26x, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiSmxyVm54a2NYNWpNdGJ3ZEZmWFc4VzJSQ2QyUXhlbjh4WXFNQ21ybCI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581305"]
                count: 1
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
            plan: {order: [B, A], pauses: [*22]}
            fault: null
            steps:
            - &126 {slot: B, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'tE76U4Zda9QhsPtPosTh1MEVGucZyguYIltAFNoC'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - &125 {slot: A, statement: {Sql: [[select * from "sessions" where "id" = $1 limit 1, ["'zyeig5EPs17G7VJzLhvvL87aTNtzDqEnFwy4VEs4'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *52
            - *53
            - *125
            - {slot: A, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiZHRON3V\u2026'", "1798581306", 'NULL', "'127.0.0.1'", "''", "'zyeig5EPs17G7VJzLhvvL87aTNtzDqEnFwy4VEs4'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *126
            - {slot: B, statement: {Sql: [['insert into "sessions" ("payload", "last_activity", "user_id", "ip_address", "user_agent", "id") values ($1, $2, $3, $4, $5, $6)', ["'YToyOntzOjY6Il90b2tlbiI7czo0MDoiZTRLNUt\u2026'", "1798581306", 'NULL', "'127.0.0.1'", "''", "'tE76U4Zda9QhsPtPosTh1MEVGucZyguYIltAFNoC'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *111
            - *112
            - *127
            - [*128, 4]
            - [*129, 5]
            - [*130, 6]
            - [*131, 7]
            - [*132, 8]
            - [*133, 9]
            - [*134, 3]
            - *135
            - *136
            reached: 1
            exchanges:
            - slot: B
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:20571/orders/36
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:20571/orders/36'\" />\n\n        <title>Redirecting to http://127.0.0.1:20571/orders/36</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:20571/orders/36\">http://127.0.0.1:20571/orders/36</a>.\n    </body>\n</html>"
            - slot: A
              request: POST /buy/plain
              status: 302
              location: http://127.0.0.1:22301/orders/35
              is_dropped: false
              body: !bytes "<!DOCTYPE html>\n<html>\n    <head>\n        <meta charset=\"UTF-8\" />\n        <meta http-equiv=\"refresh\" content=\"0;url='http://127.0.0.1:22301/orders/35'\" />\n\n        <title>Redirecting to http://127.0.0.1:22301/orders/35</title>\n    </head>\n    <body>\n        Redirecting to <a href=\"http://127.0.0.1:22301/orders/35\">http://127.0.0.1:22301/orders/35</a>.\n    </body>\n</html>"
            endings: *31
            logs: {}
            state:
              clock: {start: 1798581305.8467045, length: 0.6815743446350098}
              changes:
              - {table: *7, row: ["35", "1"], count: 1}
              - {table: *7, row: ["36", "2"], count: 1}
              - *32
              - *33
              - table: *10
                row: [tE76U4Zda9QhsPtPosTh1MEVGucZyguYIltAFNoC, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiZTRLNUthejdXak4xbEZobVlQTFpBc3JNY1VNcGp6SjdGZ3FZWWJuQSI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581306"]
                count: 1
              - table: *10
                row: [zyeig5EPs17G7VJzLhvvL87aTNtzDqEnFwy4VEs4, null, "127.0.0.1", "", YToyOntzOjY6Il90b2tlbiI7czo0MDoiZHRON3VMeGd4bHdtenBYbnB3OXBsaGZXdXRZc2ZBaWFXNUs3SnBvUyI7czo2OiJfZmxhc2giO2E6Mjp7czozOiJvbGQiO2E6MDp7fXM6MzoibmV3IjthOjA6e319fQ==, "1798581306"]
                count: 1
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
      - window_end: update products set stock = 4 where (id = 1)
        sources:
          was_tried: true
          traces:
          - [{actor: A, label: 214576589, occurrence: 0}, [&137 {file: laravel_shop.php, line: 41, function: null, is_package: false}, &138 {file: laravel_shop.php, line: 52, function: null, is_package: false}, *137, *138]]
          - [{actor: A, label: 1125974077, occurrence: 0}, [&139 {file: laravel_shop.php, line: 43, function: null, is_package: false}, *138, *139, *138]]
          naming_table: [&140 [214576589, *137], *140, &141 [1125974077, *139], *141]
        fix: Untried
  unchecked: []
  aborted: null
