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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_count], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_count"
    headers: [[host, !bytes "127.0.0.1:16792"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.876416+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &30 {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.884404+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &31 {Rows: {columns: [id, ended_at], first: ["3", 'NULL'], count: 1}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.889088+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
      exchanges: [&24 {slot: A, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &3 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:48:50.876416+00"]
          count: 1
        - &26 {table: *3, row: ["1", null], count: -1}
        - table: *3
          row: ["2", "2027-01-01 03:48:50.884404+00"]
          count: 1
        - &27 {table: *3, row: ["2", null], count: -1}
        - table: *3
          row: ["3", "2027-01-01 03:48:50.889088+00"]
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
  - operations: [[POST /batch_count, POST /batch_count], false]
    progress: {coverage: {run: [10, 2], missed: [0, 0], pending: [0, 35]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *4
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.161013+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.171394+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.178225+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - &37 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
        trace: &40
        - &42 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &54 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &55 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &56 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &57 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &58 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: &32 {actor: B, label: 2781049637, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &33 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: &41 [*24, {slot: B, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: &34 {A: &25 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *25}
        logs: {}
        state:
          clock: {start: 1798775335.1392941, length: 0.07293343544006348}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:48:55.161013+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:48:55.171394+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:48:55.178225+00"]
            count: 1
          - *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &35 [15924, 19643, 20675, 22616, 33335, 33701, 33851, 33879, 34449, 36159, 36885, 37537, 37585, 38799, 40381, 41417, 43563, 43681, 44343, 45169, 45951, 46855]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *29, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.246041+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.255889+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *31, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.262973+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Ended: A}]
        trace:
        - [{id: *32, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &43 {actor: B, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *33, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &44 {actor: B, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &45 {actor: B, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &46 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &47 {actor: B, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: {actor: B, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &48 {actor: B, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: {actor: B, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: {actor: B, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        reached: 0
        exchanges: [{slot: B, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}, {slot: A, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: *34
        logs: {}
        state:
          clock: {start: 1798775335.2222836, length: 0.08132815361022949}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:48:55.246041+00"]
            count: 1
          - *26
          - table: *3
            row: ["2", "2027-01-01 03:48:55.255889+00"]
            count: 1
          - *27
          - table: *3
            row: ["3", "2027-01-01 03:48:55.262973+00"]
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
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.427983+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.439727+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.446719+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
            clock: {start: 1798775336.3911335, length: 0.11921477317810059}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:48:56.427983+00"]
              count: 1
            - *26
            - table: *3
              row: ["2", "2027-01-01 03:48:56.439727+00"]
              count: 1
            - *27
            - table: *3
              row: ["3", "2027-01-01 03:48:56.446719+00"]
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
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.336348+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.371193+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *31, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.381368+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - &51 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - [&59 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&60 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 1}"}, {slot: B, request: POST /batch_count, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 2}"}]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775335.314487, length: 0.10027647018432617}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:55.336348+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:55.371193+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:55.381368+00"]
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
          replays: []
          controls: []
          has_late_job: false
          count: 8
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.449686+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.456636+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.460913+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - *9
            - *51
            - *52
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *42
            - *53
            - *54
            - *55
            - *56
            - *57
            - *58
            - [*59, 8]
            - [*60, 9]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *41
            endings: *34
            logs: {}
            state:
              clock: {start: 1798775337.423495, length: 0.10605311393737793}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:48:57.449686+00"]
                count: 1
              - *26
              - table: *3
                row: ["2", "2027-01-01 03:48:57.456636+00"]
                count: 1
              - *27
              - table: *3
                row: ["3", "2027-01-01 03:48:57.460913+00"]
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
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
