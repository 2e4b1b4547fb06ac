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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_row_count], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_row_count"
    headers: [[host, !bytes "127.0.0.1:29102"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &4 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 3}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:08.733483+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:08.741301+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:08.745196+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 442367488, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: A, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /broken_row_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &2 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:48:08.733483+00"]
          count: 1
        - &11 {table: *2, row: ["1", null], count: -1}
        - table: *2
          row: ["2", "2027-01-01 03:48:08.741301+00"]
          count: 1
        - &12 {table: *2, row: ["2", null], count: -1}
        - table: *2
          row: ["3", "2027-01-01 03:48:08.745196+00"]
          count: 1
        - &13 {table: *2, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /broken_row_count, POST /broken_row_count], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.025038+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.031334+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.034397+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &22
        - &24 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &50 [&25 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&26 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&27 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&28 {id: &16 {actor: B, label: 442367488, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &23 [*9, {slot: B, request: POST /broken_row_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: &17 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798775292.998052, length: 0.08009910583496094}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:48:13.025038+00"]
            count: 1
          - *11
          - table: *2
            row: ["2", "2027-01-01 03:48:13.031334+00"]
            count: 1
          - *12
          - table: *2
            row: ["3", "2027-01-01 03:48:13.034397+00"]
            count: 1
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [22583, 25612, 27437, 29806, 33277, 33425, 34837, 35013, 35121, 36283, 36745, 36855, 38037, 38051, 38567, 38865, 38873, 39233, 40077, 42175, 45839, 46801]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &32 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.115633+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.121983+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.125094+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace:
        - &34 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&35 {id: &41 {actor: B, label: 2053946026, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&36 {id: &42 {actor: B, label: 2053946026, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&37 {id: &43 {actor: B, label: 2053946026, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&38 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &39 [&44 {slot: B, request: POST /broken_row_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}, {slot: A, request: POST /broken_row_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798775293.08631, length: 0.07721638679504395}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:48:13.115633+00"]
            count: 1
          - *11
          - table: *2
            row: ["2", "2027-01-01 03:48:13.121983+00"]
            count: 1
          - *12
          - table: *2
            row: ["3", "2027-01-01 03:48:13.125094+00"]
            count: 1
          - *13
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
          plan: *19
          fault: null
          steps:
          - *3
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.301315+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.308831+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.312311+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798775294.2682688, length: 0.09947896003723145}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:48:14.301315+00"]
              count: 1
            - *11
            - table: *2
              row: ["2", "2027-01-01 03:48:14.308831+00"]
              count: 1
            - *12
            - table: *2
              row: ["3", "2027-01-01 03:48:14.312311+00"]
              count: 1
            - *13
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
          steps:
          - *3
          - *20
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.435326+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.443351+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.447039+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &29 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &30
          - *24
          - [*25, 2]
          - [*26, 3]
          - [*27, 4]
          - [*28, 1]
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798775294.3833601, length: 0.08219552040100098}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:48:14.435326+00"]
              count: 1
            - *11
            - table: *2
              row: ["2", "2027-01-01 03:48:14.443351+00"]
              count: 1
            - *12
            - table: *2
              row: ["3", "2027-01-01 03:48:14.447039+00"]
              count: 1
            - *13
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
          steps:
          - *3
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.518236+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.526656+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.530110+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798775294.4852288, length: 1.2293369770050049}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:48:14.518236+00"]
              count: 1
            - *11
            - table: *2
              row: ["2", "2027-01-01 03:48:14.526656+00"]
              count: 1
            - *12
            - table: *2
              row: ["3", "2027-01-01 03:48:14.53011+00"]
              count: 1
            - *13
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
          steps:
          - *3
          - *20
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.812264+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.822590+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.827120+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *29
          trace: *30
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798775295.7456048, length: 0.10437822341918945}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:48:15.812264+00"]
              count: 1
            - *11
            - table: *2
              row: ["2", "2027-01-01 03:48:15.82259+00"]
              count: 1
            - *12
            - table: *2
              row: ["3", "2027-01-01 03:48:15.82712+00"]
              count: 1
            - *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *31
          fault: null
          steps:
          - *32
          - *33
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.944414+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.952585+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.961459+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace:
          - *34
          - [*35, 2]
          - [*36, 3]
          - [*37, 4]
          - [*38, 1]
          reached: 0
          exchanges: *39
          endings: *17
          logs: {}
          state:
            clock: {start: 1798775295.8752725, length: 0.1118624210357666}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:48:15.944414+00"]
              count: 1
            - *11
            - table: *2
              row: ["2", "2027-01-01 03:48:15.952585+00"]
              count: 1
            - *12
            - table: *2
              row: ["3", "2027-01-01 03:48:15.961459+00"]
              count: 1
            - *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.206637+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &40 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.240296+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.247046+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.250293+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.261726+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.264753+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &48
            - *24
            - [&51 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&52 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&53 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&54 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&55 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &49 [*9, *44]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798775293.1771853, length: 0.09293150901794434}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:48:13.240296+00"]
                count: 1
              - *11
              - table: *2
                row: ["2", "2027-01-01 03:48:13.247046+00"]
                count: 1
              - *12
              - table: *2
                row: ["3", "2027-01-01 03:48:13.250293+00"]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.041568+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.074367+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.080333+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.082948+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.095330+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.098235+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *47
            trace: *48
            reached: 1
            exchanges: *49
            endings: *17
            logs: {}
            state:
              clock: {start: 1798775296.0081182, length: 0.09890937805175781}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:48:16.074367+00"]
                count: 1
              - *11
              - table: *2
                row: ["2", "2027-01-01 03:48:16.080333+00"]
                count: 1
              - *12
              - table: *2
                row: ["3", "2027-01-01 03:48:16.082948+00"]
                count: 1
              - *13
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
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.166270+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.176503+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.223787+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.233024+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.249948+00:00''::timestamptz WHERE ("shop_trial"."ended_at" IS NULL AND "shop_trial"."id" = 3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *40, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
            trace:
            - *24
            - *50
            - [*51, 3]
            - [*52, 4]
            - [*53, 5]
            - [*54, 2]
            - [*55, 6]
            reached: 1
            exchanges: [*9, {slot: B, request: POST /broken_row_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 2}"}]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798775296.1326487, length: 0.13213253021240234}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:48:16.16627+00"]
                count: 1
              - *11
              - table: *2
                row: ["2", "2027-01-01 03:48:16.223787+00"]
                count: 1
              - *12
              - table: *2
                row: ["3", "2027-01-01 03:48:16.233024+00"]
                count: 1
              - *13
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
          count: 2
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
