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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_flag], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_flag"
    headers: [[host, !bytes "127.0.0.1:23369"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:22.578243+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &30 {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:22.634801+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &31 {Rows: {columns: [id, ended_at], first: ["3", 'NULL'], count: 1}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:22.661911+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
      exchanges: [&24 {slot: A, request: POST /batch_flag, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"worked\": true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &3 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:46:22.578243+00"]
          count: 1
        - &26 {table: *3, row: ["1", null], count: -1}
        - table: *3
          row: ["2", "2027-01-01 03:46:22.634801+00"]
          count: 1
        - &27 {table: *3, row: ["2", null], count: -1}
        - table: *3
          row: ["3", "2027-01-01 03:46:22.661911+00"]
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
  - operations: [[POST /batch_flag, POST /batch_flag], false]
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [2, 35]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *4
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:27.208788+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:27.284432+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:27.390532+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - &37 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &40
        - &42 [&55 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &104 [&43 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &116 [&44 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &117 [&45 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &118 [&46 {id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &119 [&47 {id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &120 [&48 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&49 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&50 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&51 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [&52 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [&53 {id: &32 {actor: B, label: 2781049637, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &54 [{id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &41 [*24, {slot: B, request: POST /batch_flag, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"worked\": false}"}]
        endings: &34 {A: &25 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *25}
        logs: {}
        state:
          clock: {start: 1798775187.0267553, length: 0.7881333827972412}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:46:27.208788+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:46:27.284432+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:46:27.390532+00"]
            count: 1
          - *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &35 [18484, 19903, 23007, 23896, 33371, 34225, 34727, 35193, 35205, 37651, 39031, 40835, 40983, 41903, 43949, 43975, 44099, 45025, 45405, 45421, 46403, 46457]
          delay_queues: []
          has_unread_keys: false
      - plan: &66 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &67 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *29, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.116857+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &121 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.180246+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &122 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &123 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.239389+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &124 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &125 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &126 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace: &128
        - &71 [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &72 [{id: &88 {actor: B, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&73 {id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&74 {id: &89 {actor: B, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&75 {id: &90 {actor: B, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&76 {id: &91 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&77 {id: &92 {actor: B, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [&78 {id: &129 {actor: B, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [&79 {id: &93 {actor: B, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [&80 {id: &130 {actor: B, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [&81 {id: &131 {actor: B, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [&82 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - &83 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &84 [&94 {slot: B, request: POST /batch_flag, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"worked\": true}"}, {slot: A, request: POST /batch_flag, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"worked\": false}"}]
        endings: *34
        logs: {}
        state:
          clock: {start: 1798775187.8995073, length: 0.6306126117706299}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:46:28.116857+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:46:28.180246+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:46:28.239389+00"]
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
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:29.828337+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:29.922187+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:29.972154+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798775189.714108, length: 0.48516416549682617}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:29.828337+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:29.922187+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:29.972154+00"]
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
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.444220+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.473950+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.496202+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - &86 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &87 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &85 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 1}, {Answered: 12}, {Ended: B}]
          trace:
          - *42
          - &56 [*43, 2]
          - &57 [*44, 3]
          - &58 [*45, 4]
          - &59 [*46, 5]
          - &60 [*47, 6]
          - &61 [*48, 7]
          - &62 [*49, 8]
          - &63 [*50, 9]
          - &64 [*51, 10]
          - &65 [*52, 11]
          - [*53, 1]
          - *54
          reached: 0
          exchanges: *41
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775190.3038857, length: 0.2491445541381836}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:30.44422+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:30.47395+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:30.496202+00"]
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
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.684383+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.724352+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:30.756925+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798775190.600914, length: 1.4118409156799316}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:30.684383+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:30.724352+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:30.756925+00"]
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
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.229094+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.277098+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.344690+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 0}, {Answered: 12}, {Ended: B}]
          trace:
          - [*55, 1]
          - *56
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
            clock: {start: 1798775192.0708683, length: 0.36709141731262207}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:32.229094+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:32.277098+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:32.34469+00"]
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
          - *67
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.615249+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.645396+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.668615+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 2}, {Answered: 12}, {Ended: A}]
          trace:
          - *71
          - *72
          - [*73, 3]
          - [*74, 4]
          - [*75, 5]
          - [*76, 6]
          - [*77, 7]
          - [*78, 8]
          - [*79, 9]
          - [*80, 10]
          - [*81, 11]
          - [*82, 2]
          - *83
          reached: 0
          exchanges: *84
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775192.4912417, length: 0.23743534088134766}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:32.615249+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:32.645396+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:32.668615+00"]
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
            plan: &95 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.763422+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &96 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.864201+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - &97 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:28.904307+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &98 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &99 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &100 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *86
            - *87
            events: &101 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace: &102
            - *42
            - [&105 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&106 {id: *88, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&107 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&108 {id: *89, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&109 {id: *90, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&110 {id: *91, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&111 {id: *92, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&112 {id: *93, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&113 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &114 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &115 [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: &103 [*24, *94]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775188.6408334, length: 0.3924844264984131}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:46:28.763422+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:46:28.864201+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:46:28.904307+00"]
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
          - plan: *95
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.837758+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *96
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.898404+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *97
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:32.920735+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *98
            - *99
            - *100
            - *5
            - *86
            - *87
            events: *101
            trace: *102
            reached: 1
            exchanges: *103
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775192.7765992, length: 0.19678640365600586}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:46:32.837758+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:46:32.898404+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:46:32.920735+00"]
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
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:33.123912+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *96
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:33.217586+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - *97
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:33.247103+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *98
            - *99
            - *100
            - *86
            - *87
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - *104
            - [*105, 3]
            - [*106, 4]
            - [*107, 5]
            - [*108, 6]
            - [*109, 7]
            - [*110, 8]
            - [*111, 9]
            - [*112, 10]
            - [*113, 2]
            - *114
            - *115
            reached: 1
            exchanges: *103
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775193.0576873, length: 0.25377750396728516}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:46:33.123912+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:46:33.217586+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:46:33.247103+00"]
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
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:35.824386+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:35.884931+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:35.937185+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *99
            - *100
            - *9
            - *86
            - *87
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - *104
            - *116
            - *117
            - *118
            - *119
            - *120
            - [*105, 8]
            - [*107, 9]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *41
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775195.659829, length: 0.5166549682617188}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:46:35.824386+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:46:35.884931+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:46:35.937185+00"]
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
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.391230+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.446083+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.470077+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798775198.2388313, length: 0.4339563846588135}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:38.39123+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:38.446083+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:38.470077+00"]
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
          - *67
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.865364+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *121
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.916006+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *122
          - *123
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:38.961836+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - *124
          - *70
          - *125
          - *126
          events: *127
          trace: *128
          reached: 0
          exchanges: *84
          endings: *34
          logs: {}
          state:
            clock: {start: 1798775198.7511146, length: 0.4635500907897949}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:38.865364+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:38.916006+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:38.961836+00"]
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
          plan: &132 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *67
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:40.792480+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *121
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:40.823045+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *122
          - *123
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:40.868984+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - *124
          - *70
          events: &133 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
          trace: &134
          - [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *88, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *33, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *89, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *90, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          - [{id: *91, position: 0, pauses_before: 0, is_uncontended: true}, 5]
          - [{id: *92, position: 0, pauses_before: 0, is_uncontended: true}, 6]
          - [{id: *129, position: 0, pauses_before: 0, is_uncontended: true}, 7]
          - [{id: *93, position: 0, pauses_before: 0, is_uncontended: true}, 8]
          - [{id: *130, position: 0, pauses_before: 0, is_uncontended: true}, 9]
          - [{id: *131, position: 0, pauses_before: 0, is_uncontended: true}, 10]
          reached: 0
          exchanges: &135 [*94]
          endings: &136 {B: *25}
          logs: {}
          state:
            clock: {start: 1798775200.671756, length: 0.27125000953674316}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:40.79248+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:40.823045+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:40.868984+00"]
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
          plan: *132
          fault: null
          steps:
          - *67
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:41.176343+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *121
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:41.239333+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *122
          - *123
          - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:46:41.272861+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - *124
          - *70
          events: *133
          trace: *134
          reached: 0
          exchanges: *135
          endings: *136
          logs: {}
          state:
            clock: {start: 1798775200.975727, length: 0.397615909576416}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:46:41.176343+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:46:41.239333+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:46:41.272861+00"]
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
