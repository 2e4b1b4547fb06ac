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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_summary], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_summary"
    headers: [[host, !bytes "127.0.0.1:28093"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &1 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC LIMIT 1 FOR UPDATE SKIP LOCKED', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &35 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.964900+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &36 {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.975609+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &37 {Rows: {columns: [id, ended_at], first: ["3", 'NULL'], count: 1}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:50.981585+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &12 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &15 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &13 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &14 {slot: A, statement: &38 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 3) WHERE "shop_product"."sku" = 'mug', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &16 {actor: A, label: 2781049637, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &17 {actor: A, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &19 {actor: A, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &20 {actor: A, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &21 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &22 {actor: A, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &23 {actor: A, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &24 {actor: A, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      - [{id: &25 {actor: A, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 9]
      - [{id: &26 {actor: A, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: true}, 10]
      - [{id: &27 {actor: A, label: 279919384, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 11]
      reached: 0
      exchanges: [&28 {slot: A, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &30
          table: &3
            name: shop_product
            columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_product
            is_view: false
          row: ["1", mug, "30", "0", t]
          count: -1
        - &31
          table: *3
          row: ["1", mug, "30", "3", t]
          count: 1
        - table: &5 {name: shop_trial, columns: [*4, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}
          row: ["1", "2027-01-01 03:48:50.9649+00"]
          count: 1
        - &32 {table: *5, row: ["1", null], count: -1}
        - table: *5
          row: ["2", "2027-01-01 03:48:50.975609+00"]
          count: 1
        - &33 {table: *5, row: ["2", null], count: -1}
        - table: *5
          row: ["3", "2027-01-01 03:48:50.981585+00"]
          count: 1
        - &34 {table: *5, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_summary, POST /batch_summary], false]
    progress: {coverage: {run: [11, 1], missed: [0, 0], pending: [0, 43]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &43 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *6
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.265690+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.273759+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.278526+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - *13
        - *14
        - &44 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &47
        - &49 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &64 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &65 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &66 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 11]
        - [{id: &39 {actor: B, label: 2781049637, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &40 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &48 [*28, {slot: B, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: &41 {A: &29 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *29}
        logs: {}
        state:
          clock: {start: 1798775335.2429194, length: 0.08164620399475098}
          changes:
          - *30
          - *31
          - table: *5
            row: ["1", "2027-01-01 03:48:55.26569+00"]
            count: 1
          - *32
          - table: *5
            row: ["2", "2027-01-01 03:48:55.273759+00"]
            count: 1
          - *33
          - table: *5
            row: ["3", "2027-01-01 03:48:55.278526+00"]
            count: 1
          - *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &42 [13487, 14314, 17774, 20557, 35077, 35263, 35735, 36371, 38259, 38687, 39873, 41181, 41849, 42769, 43111, 43399, 44077, 44653, 45957, 46117, 46195, 46487]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.377750+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *36, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.401838+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *37, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.408278+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace:
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &50 {actor: B, label: 1541437781, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &51 {actor: B, label: 2781049637, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &52 {actor: B, label: 1541437781, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &53 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &54 {actor: B, label: 2781049637, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: {actor: B, label: 1541437781, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &55 {actor: B, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: {actor: B, label: 2781049637, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: {actor: B, label: 860606716, occurrence: 3}, position: 0, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: &56 {actor: B, label: 279919384, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 11]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: [{slot: B, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 3}"}, {slot: A, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 0}"}]
        endings: *41
        logs: {}
        state:
          clock: {start: 1798775335.3380554, length: 0.12450551986694336}
          changes:
          - *30
          - *31
          - table: *5
            row: ["1", "2027-01-01 03:48:55.37775+00"]
            count: 1
          - *32
          - table: *5
            row: ["2", "2027-01-01 03:48:55.401838+00"]
            count: 1
          - *33
          - table: *5
            row: ["3", "2027-01-01 03:48:55.408278+00"]
            count: 1
          - *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *42
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *43
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.554693+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.565241+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:56.571372+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - *12
          - *13
          - *14
          - *44
          - *45
          events: *46
          trace: *47
          reached: 0
          exchanges: *48
          endings: *41
          logs: {}
          state:
            clock: {start: 1798775336.5125074, length: 0.1398613452911377}
            changes:
            - *30
            - *31
            - table: *5
              row: ["1", "2027-01-01 03:48:56.554693+00"]
              count: 1
            - *32
            - table: *5
              row: ["2", "2027-01-01 03:48:56.565241+00"]
              count: 1
            - *33
            - table: *5
              row: ["3", "2027-01-01 03:48:56.571372+00"]
              count: 1
            - *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *42
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.514913+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.556430+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *37, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:55.567867+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 2) WHERE "shop_product"."sku" = 'mug', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - &59 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE "shop_product"."sku" = 'mug', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: A}]
            trace:
            - *49
            - [&67 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&68 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [&69 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 1}"}, {slot: B, request: POST /batch_summary, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": 2}"}]
            endings: *41
            logs: {}
            state:
              clock: {start: 1798775335.4849594, length: 0.11864566802978516}
              changes:
              - *30
              - *31
              - table: *5
                row: ["1", "2027-01-01 03:48:55.514913+00"]
                count: 1
              - *32
              - table: *5
                row: ["2", "2027-01-01 03:48:55.55643+00"]
                count: 1
              - *33
              - table: *5
                row: ["3", "2027-01-01 03:48:55.567867+00"]
                count: 1
              - *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 7
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.690281+00:00''::timestamptz WHERE "shop_trial"."id" IN (1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.699445+00:00''::timestamptz WHERE "shop_trial"."id" IN (2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - *10
            - {slot: A, statement: {Sql: [['UPDATE "shop_trial" SET "ended_at" = ''2027-01-01 03:48:57.703976+00:00''::timestamptz WHERE "shop_trial"."id" IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *11
            - *59
            - *60
            - *14
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
            trace:
            - *49
            - *61
            - *62
            - *63
            - *64
            - *65
            - *66
            - [*67, 8]
            - [*68, 9]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [*69, 13]
            reached: 1
            exchanges: *48
            endings: *41
            logs: {}
            state:
              clock: {start: 1798775337.6623924, length: 0.10970091819763184}
              changes:
              - *30
              - *31
              - table: *5
                row: ["1", "2027-01-01 03:48:57.690281+00"]
                count: 1
              - *32
              - table: *5
                row: ["2", "2027-01-01 03:48:57.699445+00"]
                count: 1
              - *33
              - table: *5
                row: ["3", "2027-01-01 03:48:57.703976+00"]
                count: 1
              - *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *42
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
