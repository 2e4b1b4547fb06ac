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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_ids], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_ids"
    headers: [[host, !bytes "127.0.0.1:22013"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &9 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 3}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:19.985875+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &23 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('trial 1 ended') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:20.044125+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &24 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('trial 2 ended') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:20.072691+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &25 {Sql: [[INSERT INTO "shop_audit" ("text") VALUES ('trial 3 ended') RETURNING "shop_audit"."id", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &10 {actor: A, label: 442367488, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &11 {actor: A, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &12 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &13 {actor: A, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &14 {actor: A, label: 3085953471, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &15 {actor: A, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &16 {actor: A, label: 3085953471, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&17 {slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1, 2, 3]}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &2 {name: shop_audit, columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: text, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_audit, is_view: false}, row: ["1", trial 1 ended], count: 1}
        - {table: *2, row: ["2", trial 2 ended], count: 1}
        - {table: *2, row: ["3", trial 3 ended], count: 1}
        - table: &4 {name: shop_trial, columns: [*3, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:45:19.985875+00"]
          count: 1
        - &19 {table: *4, row: ["1", null], count: -1}
        - table: *4
          row: ["2", "2027-01-01 03:45:20.044125+00"]
          count: 1
        - &20 {table: *4, row: ["2", null], count: -1}
        - table: *4
          row: ["3", "2027-01-01 03:45:20.072691+00"]
          count: 1
        - &21 {table: *4, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_ids, POST /batch_ids], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &60 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *5
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:24.800936+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:24.828432+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:24.861350+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &61 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &26 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &62 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &63
        - &40 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &52 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &66 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &67 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &27 {actor: B, label: 442367488, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &64 [*17, {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": []}"}]
        endings: &28 {A: &18 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *18}
        logs: {}
        state:
          clock: {start: 1798775124.5921834, length: 0.5764245986938477}
          changes:
          - {table: *2, row: ["7", trial 1 ended], count: 1}
          - {table: *2, row: ["8", trial 2 ended], count: 1}
          - {table: *2, row: ["9", trial 3 ended], count: 1}
          - table: *4
            row: ["1", "2027-01-01 03:45:24.800936+00"]
            count: 1
          - *19
          - table: *4
            row: ["2", "2027-01-01 03:45:24.828432+00"]
            count: 1
          - *20
          - table: *4
            row: ["3", "2027-01-01 03:45:24.86135+00"]
            count: 1
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [14903, 19126, 25508, 26431, 33789, 35503, 35601, 35919, 36299, 39169, 39309, 39757, 40227, 41479, 43247, 43687, 44019, 44623, 45401, 45831, 46175, 46205]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &31 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:25.454358+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *23, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:25.520481+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *24, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:25.572168+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *25, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace: &37
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &41 {actor: B, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &42 {actor: B, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &43 {actor: B, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &44 {actor: B, label: 3085953471, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &45 {actor: B, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &46 {actor: B, label: 3085953471, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &38 [&48 {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1, 2, 3]}"}, &47 {slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": []}"}]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798775125.2643461, length: 0.5887300968170166}
          changes:
          - {table: *2, row: ["10", trial 1 ended], count: 1}
          - {table: *2, row: ["11", trial 2 ended], count: 1}
          - {table: *2, row: ["12", trial 3 ended], count: 1}
          - table: *4
            row: ["1", "2027-01-01 03:45:25.454358+00"]
            count: 1
          - *19
          - table: *4
            row: ["2", "2027-01-01 03:45:25.520481+00"]
            count: 1
          - *20
          - table: *4
            row: ["3", "2027-01-01 03:45:25.572168+00"]
            count: 1
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.863161+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.912391+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.965223+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *35
          events: *36
          trace: *37
          reached: 0
          exchanges: *38
          endings: *28
          logs: {}
          state:
            clock: {start: 1798775126.675744, length: 0.6301815509796143}
            changes:
            - {table: *2, row: ["16", trial 1 ended], count: 1}
            - {table: *2, row: ["17", trial 2 ended], count: 1}
            - {table: *2, row: ["18", trial 3 ended], count: 1}
            - table: *4
              row: ["1", "2027-01-01 03:45:26.863161+00"]
              count: 1
            - *19
            - table: *4
              row: ["2", "2027-01-01 03:45:26.912391+00"]
              count: 1
            - *20
            - table: *4
              row: ["3", "2027-01-01 03:45:26.965223+00"]
              count: 1
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.205545+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &39 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.390686+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *23, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.450894+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: B, statement: *24, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.485841+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.540137+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *39, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:26.557246+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *39, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *40
            - &69 [&53 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&54 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&56 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&57 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&58 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&59 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: [*47, *48]
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775126.0210679, length: 0.5621285438537598}
              changes:
              - {table: *2, row: ["13", trial 1 ended], count: 1}
              - {table: *2, row: ["14", trial 2 ended], count: 1}
              - {table: *2, row: ["15", trial 3 ended], count: 1}
              - table: *4
                row: ["1", "2027-01-01 03:45:26.390686+00"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:45:26.450894+00"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:45:26.485841+00"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:27.668996+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:27.771821+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *39, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:28.053620+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:28.096536+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:28.160998+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *39, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace:
            - *40
            - *51
            - *52
            - &71 [*53, 4]
            - [*54, 5]
            - [*55, 6]
            - [*56, 7]
            - [*57, 8]
            - [*58, 3]
            - [*59, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1]}"}, {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [2, 3]}"}]
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775127.4900067, length: 0.703294038772583}
              changes:
              - {table: *2, row: ["19", trial 1 ended], count: 1}
              - {table: *2, row: ["20", trial 2 ended], count: 1}
              - {table: *2, row: ["21", trial 3 ended], count: 1}
              - table: *4
                row: ["1", "2027-01-01 03:45:27.668996+00"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:45:28.05362+00"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:45:28.096536+00"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *60
          fault: null
          steps:
          - *5
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:32.869012+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:32.928406+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:33.013014+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *8
          - *61
          events: *62
          trace: *63
          reached: 0
          exchanges: *64
          endings: *28
          logs: {}
          state:
            clock: {start: 1798775132.6038663, length: 0.7882728576660156}
            changes:
            - {table: *2, row: ["34", trial 1 ended], count: 1}
            - {table: *2, row: ["35", trial 2 ended], count: 1}
            - {table: *2, row: ["36", trial 3 ended], count: 1}
            - table: *4
              row: ["1", "2027-01-01 03:45:32.869012+00"]
              count: 1
            - *19
            - table: *4
              row: ["2", "2027-01-01 03:45:32.928406+00"]
              count: 1
            - *20
            - table: *4
              row: ["3", "2027-01-01 03:45:33.013014+00"]
              count: 1
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:31.820347+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:31.873959+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:31.905590+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - *61
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *40
            - *51
            - *52
            - *65
            - *66
            - *67
            - [*53, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *64
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775131.6004417, length: 0.7597265243530273}
              changes:
              - {table: *2, row: ["31", trial 1 ended], count: 1}
              - {table: *2, row: ["32", trial 2 ended], count: 1}
              - {table: *2, row: ["33", trial 3 ended], count: 1}
              - table: *4
                row: ["1", "2027-01-01 03:45:31.820347+00"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:45:31.873959+00"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:45:31.90559+00"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11, *41], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:33.845463+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.084949+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.155673+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.215537+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.338801+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.376078+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *40
            - *69
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&72 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - &73 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - &74 [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - &75 [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&76 {id: *41, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - &77 [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - [{id: *45, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            reached: 2
            exchanges: *64
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775133.6702383, length: 0.7512707710266113}
              changes:
              - {table: *2, row: ["37", trial 1 ended], count: 1}
              - {table: *2, row: ["38", trial 2 ended], count: 1}
              - {table: *2, row: ["39", trial 3 ended], count: 1}
              - table: *4
                row: ["1", "2027-01-01 03:45:33.845463+00"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:45:34.155673+00"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:45:34.215537+00"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *41], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:34.948390+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:35.017025+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:35.168198+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:35.216088+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:35.296054+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *39, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Ended: B}]
            trace:
            - *40
            - *51
            - *52
            - *71
            - [*72, 3]
            - *73
            - *74
            - *75
            - [*76, 5]
            - *77
            reached: 2
            exchanges: *64
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775134.6718726, length: 0.6514852046966553}
              changes:
              - {table: *2, row: ["40", trial 1 ended], count: 1}
              - {table: *2, row: ["41", trial 2 ended], count: 1}
              - {table: *2, row: ["42", trial 3 ended], count: 1}
              - table: *4
                row: ["1", "2027-01-01 03:45:34.94839+00"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:45:35.017025+00"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:45:35.216088+00"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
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
