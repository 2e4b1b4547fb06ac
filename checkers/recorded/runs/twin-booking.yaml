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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_booking], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_booking"
    headers: [[host, !bytes "127.0.0.1:18958"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &1 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC LIMIT 1 FOR UPDATE SKIP LOCKED', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &29 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:09.206671+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &30 {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:09.215886+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &31 {Rows: {columns: [id, ended_at], first: ["3", 'NULL'], count: 1}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:09.220967+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &13 {actor: A, label: 2781049637, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &14 {actor: A, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &16 {actor: A, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &17 {actor: A, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &18 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &19 {actor: A, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &20 {actor: A, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &21 {actor: A, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: &22 {actor: A, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: &23 {actor: A, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      reached: 0
      exchanges: [&24 {slot: A, request: POST /broken_booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"booked_all\": true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &3 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:48:09.206671+00"]
          count: 1
        - &26 {table: *3, row: ["1", null], count: -1}
        - table: *3
          row: ["2", "2027-01-01 03:48:09.215886+00"]
          count: 1
        - &27 {table: *3, row: ["2", null], count: -1}
        - table: *3
          row: ["3", "2027-01-01 03:48:09.220967+00"]
          count: 1
        - &28 {table: *3, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /broken_booking, POST /broken_booking], false]
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [2, 35]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *4
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.506675+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.518046+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.524415+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - &37 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &40
        - &42 [&55 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [&56 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &111 [&44 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &112 [&45 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &113 [&46 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &114 [&47 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &115 [&48 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&49 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&50 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&51 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [&52 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [&53 {id: &32 {actor: B, label: 2781049637, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &54 [{id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &41 [*24, {slot: B, request: POST /broken_booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"booked_all\": false}"}]
        endings: &34 {A: &25 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *25}
        logs: {}
        state:
          clock: {start: 1798775293.4673038, length: 0.1062002182006836}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:48:13.506675+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:48:13.518046+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:48:13.524415+00"]
            count: 1
          - *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &35 [12604, 18800, 20534, 28326, 34381, 34897, 35509, 35645, 36253, 36349, 37325, 37947, 38167, 38631, 39569, 42127, 43065, 43911, 44325, 44719, 44869, 46111]
          delay_queues: []
          has_unread_keys: false
      - plan: &66 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &116 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *29, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.622939+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &117 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &118 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.634893+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &119 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &120 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.642301+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &121 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &122 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &123 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &124 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &125 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &126 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace: &127
        - [&67 {id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&68 {id: &84 {actor: B, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&69 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&70 {id: &85 {actor: B, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&71 {id: &86 {actor: B, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&72 {id: &87 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&73 {id: &88 {actor: B, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&74 {id: &128 {actor: B, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&75 {id: &89 {actor: B, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&76 {id: &129 {actor: B, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [&77 {id: &130 {actor: B, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [&78 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &79 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &80 [&90 {slot: B, request: POST /broken_booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"booked_all\": true}"}, {slot: A, request: POST /broken_booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"booked_all\": false}"}]
        endings: *34
        logs: {}
        state:
          clock: {start: 1798775293.585454, length: 0.10716772079467773}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:48:13.622939+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:48:13.634893+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:48:13.642301+00"]
            count: 1
          - *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *36
          fault: null
          steps:
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.829877+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.843026+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.851235+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *11
          - *37
          - *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775294.7867618, length: 0.108062744140625}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:14.829877+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:14.843026+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:14.851235+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.947257+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.957065+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:14.962503+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - &82 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &83 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &81 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 2}, {Answered: 12}, {Ended: B}]
          trace:
          - *42
          - *43
          - &57 [*44, 3]
          - &58 [*45, 4]
          - &59 [*46, 5]
          - &60 [*47, 6]
          - &61 [*48, 7]
          - &62 [*49, 8]
          - &63 [*50, 9]
          - &64 [*51, 10]
          - &65 [*52, 11]
          - [*53, 2]
          - *54
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775294.9119053, length: 0.07988834381103516}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:14.947257+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:14.957065+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:14.962503+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.030376+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.038815+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:15.043721+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *11
          - *37
          - *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775295.0073185, length: 1.2029078006744385}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:15.030376+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:15.038815+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:15.043721+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *29, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.309866+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.342955+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.353030+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 0}, {Answered: 12}, {Ended: B}]
          trace:
          - [*55, 1]
          - [*56, 2]
          - *57
          - *58
          - *59
          - *60
          - *61
          - *62
          - *63
          - *64
          - *65
          - [*53, 0]
          - *54
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775296.23928, length: 0.13969087600708008}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:16.309866+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:16.342955+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:16.35303+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *29, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.571813+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.600881+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.616085+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 0}, {Answered: 12}, {Ended: A}]
          trace:
          - [*67, 1]
          - [*68, 2]
          - [*69, 3]
          - [*70, 4]
          - [*71, 5]
          - [*72, 6]
          - [*73, 7]
          - [*74, 8]
          - [*75, 9]
          - [*76, 10]
          - [*77, 11]
          - [*78, 0]
          - *79
          reached: 0
          exchanges: *80
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775296.435164, length: 0.21232223510742188}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:16.571813+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:16.600881+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:16.616085+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &91 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.754578+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &92 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.789773+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - &93 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:13.801918+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *82
            - *83
            events: &97 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace: &98
            - *42
            - [&100 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&101 {id: *84, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&102 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&103 {id: *85, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&104 {id: *86, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&105 {id: *87, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&106 {id: *88, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&107 {id: *89, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&108 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &109 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &110 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: &99 [*24, *90]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775293.716698, length: 0.11394619941711426}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:13.754578+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:13.789773+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:13.801918+00"]
                count: 1
              - *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *91
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.818338+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.897195+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *93
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:16.919953+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            - *95
            - *96
            - *5
            - *82
            - *83
            events: *97
            trace: *98
            reached: 1
            exchanges: *99
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775296.6613455, length: 0.2901444435119629}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:16.818338+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:16.897195+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:16.919953+00"]
                count: 1
              - *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:17.065129+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *92
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:17.129165+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *93
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:17.143709+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *94
            - *95
            - *96
            - *82
            - *83
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - *43
            - [*100, 3]
            - [*101, 4]
            - [*102, 5]
            - [*103, 6]
            - [*104, 7]
            - [*105, 8]
            - [*106, 9]
            - [*107, 10]
            - [*108, 2]
            - *109
            - *110
            reached: 1
            exchanges: *99
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775297.0046206, length: 0.16835403442382812}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:17.065129+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:17.129165+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:17.143709+00"]
                count: 1
              - *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:18.129299+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:18.148150+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:18.156223+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *95
            - *96
            - *9
            - *82
            - *83
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - *43
            - *111
            - *112
            - *113
            - *114
            - *115
            - [*100, 8]
            - [*102, 9]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *41
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775298.084166, length: 0.1653299331665039}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:18.129299+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:18.14815+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:18.156223+00"]
                count: 1
              - *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *36
          fault: null
          steps:
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.198859+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.217332+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.239798+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *11
          - *37
          - *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775299.1527157, length: 0.18496489524841309}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:19.198859+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:19.217332+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:19.239798+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *116
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.417717+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *117
          - *118
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.435105+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - *120
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:19.440694+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - *122
          - *123
          - *124
          - *125
          events: *126
          trace: *127
          reached: 0
          exchanges: *80
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775299.3733518, length: 0.11368131637573242}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:19.417717+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:19.435105+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:19.440694+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &131 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *116
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.152423+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *117
          - *118
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.173442+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - *120
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.191339+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - *122
          - *123
          events: &132 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
          trace: &133
          - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *84, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *85, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *86, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *87, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *88, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          - [{id: *128, position: 0, pauses_before: 0, is_uncontended: true}, 7]
          - [{id: *89, position: 0, pauses_before: 0, is_uncontended: true}, 8]
          - [{id: *129, position: 0, pauses_before: 0, is_uncontended: true}, 9]
          - [{id: *130, position: 0, pauses_before: 0, is_uncontended: true}, 10]
          reached: 0
          exchanges: &134 [*90]
          endings: &135 {B: *25}
          logs: {}
          state:
            clock: {start: 1798775300.1047583, length: 0.12901568412780762}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:20.152423+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:20.173442+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:20.191339+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *131
          fault: null
          steps:
          - *116
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.289851+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *117
          - *118
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.303084+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - *120
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:20.312323+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - *122
          - *123
          events: *132
          trace: *133
          reached: 0
          exchanges: *134
          endings: *135
          logs: {}
          state:
            clock: {start: 1798775300.2550576, length: 0.07352352142333984}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:20.289851+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:20.303084+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:20.312323+00"]
              count: 1
            - *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [Serializable, {Partial: leftover}]}}]]
  unchecked: []
  independent: []
  aborted: null
