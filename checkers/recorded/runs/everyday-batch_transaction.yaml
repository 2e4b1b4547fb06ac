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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_transaction], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_transaction"
    headers: [[host, !bytes "127.0.0.1:13754"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &4 {slot: A, statement: &1 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC LIMIT 1 FOR UPDATE SKIP LOCKED', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &23 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:43.152464+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &24 {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:43.196322+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &25 {Rows: {columns: [id, ended_at], first: ["3", 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:43.224812+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &10 {actor: A, label: 2781049637, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &11 {actor: A, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &12 {actor: A, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &13 {actor: A, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &14 {actor: A, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &15 {actor: A, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &16 {actor: A, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      reached: 0
      exchanges: [&18 {slot: A, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &3 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:45:43.152464+00"]
          count: 1
        - &20 {table: *3, row: ["1", null], count: -1}
        - table: *3
          row: ["2", "2027-01-01 03:45:43.196322+00"]
          count: 1
        - &21 {table: *3, row: ["2", null], count: -1}
        - table: *3
          row: ["3", "2027-01-01 03:45:43.224812+00"]
          count: 1
        - &22 {table: *3, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_transaction, POST /batch_transaction], false]
    progress: {coverage: {run: [7, 1], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &30 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *4
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:47.824216+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:47.860424+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:47.916508+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - &31 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &34
        - &36 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &43 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &44 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &45 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &46 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &26 {actor: B, label: 2781049637, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &27 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &35 [*18, {slot: B, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: &28 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798775147.6520135, length: 0.6873979568481445}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:45:47.824216+00"]
            count: 1
          - *20
          - table: *3
            row: ["2", "2027-01-01 03:45:47.860424+00"]
            count: 1
          - *21
          - table: *3
            row: ["3", "2027-01-01 03:45:47.916508+00"]
            count: 1
          - *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [13283, 13541, 22529, 29904, 33221, 33829, 34417, 35077, 36173, 36537, 37369, 37509, 38523, 38665, 39379, 40597, 40909, 44527, 44571, 45623, 46663, 46867]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:48.951871+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *24, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:49.044442+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *25, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:49.108870+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &37 {actor: B, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &38 {actor: B, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &39 {actor: B, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &40 {actor: B, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: {actor: B, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: {actor: B, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [{slot: B, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}, {slot: A, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798775148.521053, length: 0.9359838962554932}
          changes:
          - table: *3
            row: ["1", "2027-01-01 03:45:48.951871+00"]
            count: 1
          - *20
          - table: *3
            row: ["2", "2027-01-01 03:45:49.044442+00"]
            count: 1
          - *21
          - table: *3
            row: ["3", "2027-01-01 03:45:49.10887+00"]
            count: 1
          - *22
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
          - *4
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:50.780785+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:50.848143+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:50.895965+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - *31
          - *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *28
          logs: {}
          state:
            clock: {start: 1798775150.5225375, length: 0.6737141609191895}
            changes:
            - table: *3
              row: ["1", "2027-01-01 03:45:50.780785+00"]
              count: 1
            - *20
            - table: *3
              row: ["2", "2027-01-01 03:45:50.848143+00"]
              count: 1
            - *21
            - table: *3
              row: ["3", "2027-01-01 03:45:50.895965+00"]
              count: 1
            - *22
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
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:49.909199+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:50.099783+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:50.153647+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *7
            - *8
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *36
            - [&47 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&48 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&49 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 1}"}, {slot: B, request: POST /batch_transaction, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 2}"}]
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775149.6877537, length: 0.6172871589660645}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:45:49.909199+00"]
                count: 1
              - *20
              - table: *3
                row: ["2", "2027-01-01 03:45:50.099783+00"]
                count: 1
              - *21
              - table: *3
                row: ["3", "2027-01-01 03:45:50.153647+00"]
                count: 1
              - *22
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
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *4
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:51.736312+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:51.822301+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:45:51.850994+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *31
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *36
            - *41
            - *42
            - *43
            - *44
            - *45
            - *46
            - [*47, 8]
            - [*48, 9]
            - [*49, 7]
            reached: 1
            exchanges: *35
            endings: *28
            logs: {}
            state:
              clock: {start: 1798775151.4799075, length: 0.8610188961029053}
              changes:
              - table: *3
                row: ["1", "2027-01-01 03:45:51.736312+00"]
                count: 1
              - *20
              - table: *3
                row: ["2", "2027-01-01 03:45:51.822301+00"]
                count: 1
              - *21
              - table: *3
                row: ["3", "2027-01-01 03:45:51.850994+00"]
                count: 1
              - *22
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
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
