Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [django_migrations, django_session, shop_audit, shop_like, shop_order, shop_product, shop_trial]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {django_migrations: ["1:id"], django_session: ["1:session_key"], shop_audit: ["1:id"], shop_like: ["1:id", "2:product_id"], shop_order: ["1:id", "2:key"], shop_product: ["1:id", "2:sku"], shop_trial: ["1:id"]}
    cascading: []
    neighbours: {shop_like: [shop_product], shop_product: [shop_like]}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_mails], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_mails"
    headers: [[host, !bytes "127.0.0.1:20286"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 3}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:09.574174+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &21 {Call: {name: email, text: 'email to user1@example.com: Your trial has ended'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:09.740459+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &22 {Call: {name: email, text: 'email to user2@example.com: Your trial has ended'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:09.884847+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &23 {Call: {name: email, text: 'email to user3@example.com: Your trial has ended'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &8 {actor: A, label: 442367488, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &9 {actor: A, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &10 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &11 {actor: A, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &12 {actor: A, label: 290378409, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &13 {actor: A, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &14 {actor: A, label: 290378409, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&15 {slot: A, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"sent\", \"to\": [\"user1@example.com\", \"user2@example.com\", \"user3@example.com\"]}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &2 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:46:09.574174+00"]
          count: 1
        - &17 {table: *2, row: ["1", null], count: -1}
        - table: *2
          row: ["2", "2027-01-01 03:46:09.740459+00"]
          count: 1
        - &18 {table: *2, row: ["2", null], count: -1}
        - table: *2
          row: ["3", "2027-01-01 03:46:09.884847+00"]
          count: 1
        - &19 {table: *2, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_mails, POST /batch_mails], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &59 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:14.460295+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:14.584441+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:14.663647+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - &60 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &24 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &61 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &62
        - &39 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &65 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &66 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &25 {actor: B, label: 442367488, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &63 [*15, {slot: B, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"idle\", \"to\": []}"}]
        endings: &26 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *16}
        logs: {}
        state:
          clock: {start: 1798775174.356097, length: 0.5001592636108398}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:46:14.460295+00"]
            count: 1
          - *17
          - table: *2
            row: ["2", "2027-01-01 03:46:14.584441+00"]
            count: 1
          - *18
          - table: *2
            row: ["3", "2027-01-01 03:46:14.663647+00"]
            count: 1
          - *19
          calls: &27
          - {channel: Email, name: email, content: {to: user1@example.com, subject: Your trial has ended, body: Subscribe now.}, query: "", idempotency_key: null, response: [250, ""]}
          - {channel: Email, name: email, content: {to: user2@example.com, subject: Your trial has ended, body: Subscribe now.}, query: "", idempotency_key: null, response: [250, ""]}
          - {channel: Email, name: email, content: {to: user3@example.com, subject: Your trial has ended, body: Subscribe now.}, query: "", idempotency_key: null, response: [250, ""]}
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [13110, 17496, 20055, 22630, 33413, 36001, 36485, 37019, 38339, 38617, 39365, 40699, 41307, 41413, 41435, 42259, 42735, 43979, 45765, 46231, 46499, 46811]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &30 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:15.076783+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *21, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:15.296125+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *22, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:15.509052+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *23, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace: &36
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &40 {actor: B, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &41 {actor: B, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &42 {actor: B, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &43 {actor: B, label: 290378409, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &44 {actor: B, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &45 {actor: B, label: 290378409, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [&47 {slot: B, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"sent\", \"to\": [\"user1@example.com\", \"user2@example.com\", \"user3@example.com\"]}"}, &46 {slot: A, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"idle\", \"to\": []}"}]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798775174.937018, length: 1.0001635551452637}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:46:15.076783+00"]
            count: 1
          - *17
          - table: *2
            row: ["2", "2027-01-01 03:46:15.296125+00"]
            count: 1
          - *18
          - table: *2
            row: ["3", "2027-01-01 03:46:15.509052+00"]
            count: 1
          - *19
          calls: *27
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps:
          - *30
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:17.336495+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:17.557759+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:17.796320+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *26
          logs: {}
          state:
            clock: {start: 1798775177.1561556, length: 1.1284990310668945}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:46:17.336495+00"]
              count: 1
            - *17
            - table: *2
              row: ["2", "2027-01-01 03:46:17.557759+00"]
              count: 1
            - *18
            - table: *2
              row: ["3", "2027-01-01 03:46:17.79632+00"]
              count: 1
            - *19
            calls: *27
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:16.248242+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &38 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:16.421108+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *21, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:16.600476+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: B, statement: *22, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:16.773095+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: B, statement: *23, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:16.997779+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:17.032293+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *39
            - &68 [&52 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&53 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&55 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&57 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&58 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: [*46, *47]
            endings: *26
            logs: {}
            state:
              clock: {start: 1798775176.1047142, length: 0.9611146450042725}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:46:16.421108+00"]
                count: 1
              - *17
              - table: *2
                row: ["2", "2027-01-01 03:46:16.600476+00"]
                count: 1
              - *18
              - table: *2
                row: ["3", "2027-01-01 03:46:16.773095+00"]
                count: 1
              - *19
              calls: *27
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:18.544614+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:18.714977+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:18.904412+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:19.090609+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:19.336123+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *38, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace:
            - *39
            - *50
            - *51
            - &70 [*52, 4]
            - [*53, 5]
            - [*54, 6]
            - [*55, 7]
            - [*56, 8]
            - [*57, 3]
            - [*58, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"sent\", \"to\": [\"user1@example.com\"]}"}, {slot: B, request: POST /batch_mails, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"status\": \"sent\", \"to\": [\"user2@example.com\", \"user3@example.com\"]}"}]
            endings: *26
            logs: {}
            state:
              clock: {start: 1798775178.356524, length: 0.9925117492675781}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:46:18.544614+00"]
                count: 1
              - *17
              - table: *2
                row: ["2", "2027-01-01 03:46:18.904412+00"]
                count: 1
              - *18
              - table: *2
                row: ["3", "2027-01-01 03:46:19.090609+00"]
                count: 1
              - *19
              calls: *27
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *59
          fault: null
          steps:
          - *3
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:24.201228+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:24.367349+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:24.540073+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *6
          - *60
          events: *61
          trace: *62
          reached: 0
          exchanges: *63
          endings: *26
          logs: {}
          state:
            clock: {start: 1798775184.0305903, length: 0.9025554656982422}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:46:24.201228+00"]
              count: 1
            - *17
            - table: *2
              row: ["2", "2027-01-01 03:46:24.367349+00"]
              count: 1
            - *18
            - table: *2
              row: ["3", "2027-01-01 03:46:24.540073+00"]
              count: 1
            - *19
            calls: *27
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:23.493983+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:23.619346+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:23.716020+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - *60
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *39
            - *50
            - *51
            - *64
            - *65
            - *66
            - [*52, 7]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *63
            endings: *26
            logs: {}
            state:
              clock: {start: 1798775183.3564796, length: 0.6028649806976318}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:46:23.493983+00"]
                count: 1
              - *17
              - table: *2
                row: ["2", "2027-01-01 03:46:23.619346+00"]
                count: 1
              - *18
              - table: *2
                row: ["3", "2027-01-01 03:46:23.71602+00"]
                count: 1
              - *19
              calls: *27
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *40], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.136317+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.331295+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.548413+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.760485+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.896116+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:25.911463+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *39
            - *68
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&71 {id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - &72 [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - &73 [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - &74 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&75 {id: *40, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - &76 [{id: *42, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            reached: 2
            exchanges: *63
            endings: *26
            logs: {}
            state:
              clock: {start: 1798775185.0334976, length: 0.9197502136230469}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:46:25.136317+00"]
                count: 1
              - *17
              - table: *2
                row: ["2", "2027-01-01 03:46:25.548413+00"]
                count: 1
              - *18
              - table: *2
                row: ["3", "2027-01-01 03:46:25.760485+00"]
                count: 1
              - *19
              calls: *27
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11, *40], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:26.228391+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:26.338262+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:26.423657+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:26.508063+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:26.600698+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *38, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Ended: B}]
            trace:
            - *39
            - *50
            - *51
            - *70
            - [*71, 3]
            - *72
            - *73
            - *74
            - [*75, 5]
            - *76
            reached: 2
            exchanges: *63
            endings: *26
            logs: {}
            state:
              clock: {start: 1798775186.0199404, length: 0.5912010669708252}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:46:26.228391+00"]
                count: 1
              - *17
              - table: *2
                row: ["2", "2027-01-01 03:46:26.338262+00"]
                count: 1
              - *18
              - table: *2
                row: ["3", "2027-01-01 03:46:26.508063+00"]
                count: 1
              - *19
              calls: *27
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
