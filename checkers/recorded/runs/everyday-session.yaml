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
  recording: {requests: 3, writing: 3, merged: 0, filtered: 0, checked: [POST /session_start, POST /session_theme, POST /counter_quota], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/session_start"
    headers: [[host, !bytes "127.0.0.1:25925"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '6qjgh278b8hy1zwkh08yfi50jll69uyr' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &23 {Rows: {columns: [a], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''6qjgh278b8hy1zwkh08yfi50jll69uyr'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdK:c67zRCpn0Y2EjYaVgpqIod5gC5-NCccR7hTXWPgDNWw'', ''2027-01-15 03:48:50.559791+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &24 {actor: A, label: 1232123822, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &25 {actor: A, label: 3977153018, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], &5 [{id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&27 {slot: A, request: POST /session_start, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"welcome\": \"buyer1\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &6 {name: django_session, columns: [{name: session_key, is_key: true, data_type: "", is_generated: false}, {name: session_data, is_key: false, data_type: "", is_generated: false}, {name: expire_date, is_key: false, data_type: "", is_generated: false}], quoted: public.django_session, is_view: false}, row: &7 ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdK:c67zRCpn0Y2EjYaVgpqIod5gC5-NCccR7hTXWPgDNWw', "2027-01-15 03:48:50.559791+00"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/session_theme"
    headers: &8 [[host, !bytes "127.0.0.1:25925"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'sessionid=6qjgh278b8hy1zwkh08yfi50jll69uyr'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:50.816040+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &43 {Rows: {columns: &44 [session_key, session_data, expire_date], first: ["'6qjgh278b8hy1zwkh08yfi50jll69uyr'", "'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdK:c67zRCpn\u2026'", "'2027-01-15 03:48:50.559791+00'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdK:d3lzsIINxseCfnkqhuRzPde-6SM3J6CzwqAYUE7B53A'', "expire_date" = ''2027-01-15 03:48:50.843262+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *4
      events: []
      trace: [[{id: &45 {actor: A, label: 2611595472, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &46 {actor: A, label: 2948930700, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], *5]
      reached: 0
      exchanges: [&49 {slot: A, request: POST /session_theme, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"theme\": \"dark\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: *6
          row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdK:d3lzsIINxseCfnkqhuRzPde-6SM3J6CzwqAYUE7B53A', "2027-01-15 03:48:50.843262+00"]
          count: 1
        - &50
          table: *6
          row: *7
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/counter_quota"
    headers: *8
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: [&10 {slot: A, statement: &11 {Sql: [[UPDATE "shop_product" SET "views" = ("shop_product"."views" + 1) WHERE ("shop_product"."sku" = 'mug' AND "shop_product"."views" < 1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &12 {actor: A, label: 23575493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /counter_quota, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"allowed\": true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &15
        - table: &9
            name: shop_product
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_product
            is_view: false
          row: ["1", mug, "30", "0", t]
          count: -1
        - table: *9
          row: ["1", mug, "30", "1", t]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /counter_quota, POST /counter_quota], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *10
        - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &16 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: B, label: 23575493, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*13, {slot: B, request: POST /counter_quota, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"allowed\": false}"}]
        endings: &18 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798775335.337086, length: 0.1101069450378418}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [15301, 15846, 22840, 23474, 33055, 33181, 34715, 36521, 38233, 39637, 41083, 42729, 42995, 43649, 44013, 44801, 45031, 45225, 45249, 45291, 45427, 46083]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [&21 {slot: B, request: POST /counter_quota, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"allowed\": true}"}, &20 {slot: A, request: POST /counter_quota, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"allowed\": false}"}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775335.4594588, length: 0.0706331729888916}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *16, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*20, *21]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775335.5429494, length: 0.07548952102661133}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /session_start, POST /session_start], false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '5swxpf9crwnoh7iycpl6dqe6wpgrqq7i' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''5swxpf9crwnoh7iycpl6dqe6wpgrqq7i'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.732930+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '69dbhstsspgw9dmbkyx5q1vjmfrtle6j' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''69dbhstsspgw9dmbkyx5q1vjmfrtle6j'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.763394+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &42
        - &39 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &86 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &47 [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &72 [&88 {id: &29 {actor: B, label: 1232123822, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &73 [&89 {id: &30 {actor: B, label: 3977153018, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &48 [&90 {id: &31 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &40 [*27, &32 {slot: B, request: POST /session_start, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"welcome\": \"buyer1\"}"}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775335.7097042, length: 0.06078910827636719}
          changes:
          - table: *6
            row: ["5swxpf9crwnoh7iycpl6dqe6wpgrqq7i", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.73293+00"]
            count: 1
          - table: *6
            row: ["69dbhstsspgw9dmbkyx5q1vjmfrtle6j", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.763394+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'r6plk1y300vnd52ta0tflq95vi9fydc0' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''r6plk1y300vnd52ta0tflq95vi9fydc0'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.809987+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'nvzys5szs10hztc1e8atl6815k8bbq7f' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''nvzys5szs10hztc1e8atl6815k8bbq7f'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.842396+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &36
        - &74 [&93 {id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &75 [&94 {id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [&95 {id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&96 {id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&97 {id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &54 [&98 {id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &37 [*32, *27]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775335.7786987, length: 0.07276558876037598}
          changes:
          - table: *6
            row: [nvzys5szs10hztc1e8atl6815k8bbq7f, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.842396+00"]
            count: 1
          - table: *6
            row: [r6plk1y300vnd52ta0tflq95vi9fydc0, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.809987+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '6nv99rhdg5v9qa3fmjxf9pwvj86gmjue' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''6nv99rhdg5v9qa3fmjxf9pwvj86gmjue'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.969150+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'w99d88y2099jm7g1ys71gohh3sfdylvr' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''w99d88y2099jm7g1ys71gohh3sfdylvr'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.999317+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775335.947925, length: 0.06207084655761719}
            changes:
            - table: *6
              row: ["6nv99rhdg5v9qa3fmjxf9pwvj86gmjue", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.96915+00"]
              count: 1
            - table: *6
              row: [w99d88y2099jm7g1ys71gohh3sfdylvr, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.999317+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &102 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'kp9n468vxmr0nxmjerzop0rtu32upitr' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''kp9n468vxmr0nxmjerzop0rtu32upitr'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.894639+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'atv4nr5vcvyv61tdsarq7f69rf7ud9tf' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''atv4nr5vcvyv61tdsarq7f69rf7ud9tf'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0'', ''2027-01-15 03:48:55.921996+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *4
            events: &58 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *39
            - &81 [&103 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &82 [&104 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &60 [&105 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &106 [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &61 [&66 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *40
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775335.8625188, length: 0.0760354995727539}
              changes:
              - table: *6
                row: [atv4nr5vcvyv61tdsarq7f69rf7ud9tf, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.921996+00"]
                count: 1
              - table: *6
                row: [kp9n468vxmr0nxmjerzop0rtu32upitr, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdP:FcdFOA7-d8bGGg7YGLSxEQzEKTvTOtnzTiIn5btFb_0', "2027-01-15 03:48:55.894639+00"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'e7nvccf49iuk5xie6s0mc9oc4uauc5id' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''e7nvccf49iuk5xie6s0mc9oc4uauc5id'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE'', ''2027-01-15 03:48:56.126143+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'xt2ju6h13rjn62r8j14zxssuyydjdnws' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''xt2ju6h13rjn62r8j14zxssuyydjdnws'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE'', ''2027-01-15 03:48:56.156718+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          events: *41
          trace: *42
          reached: 0
          exchanges: *40
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775336.0949624, length: 0.06998276710510254}
            changes:
            - table: *6
              row: [e7nvccf49iuk5xie6s0mc9oc4uauc5id, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE', "2027-01-15 03:48:56.126143+00"]
              count: 1
            - table: *6
              row: [xt2ju6h13rjn62r8j14zxssuyydjdnws, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE', "2027-01-15 03:48:56.156718+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
  - operations: [[POST /session_theme, POST /session_theme], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.183419+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.206066+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.217131+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *44, first: ["'6qjgh278b8hy1zwkh08yfi50jll69uyr'", "'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJ\u2026'", "'2027-01-15 03:48:56.206066+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.239620+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: *41
        trace: &67
        - &59 [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *47
        - &87 [{id: &51 {actor: B, label: 2611595472, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &52 {actor: B, label: 2948930700, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *48
        reached: 0
        exchanges: &62 [*49, &55 {slot: B, request: POST /session_theme, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"theme\": \"dark\"}"}]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775336.1810832, length: 0.06783342361450195}
          changes:
          - table: *6
            row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.23962+00"]
            count: 1
          - *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.260506+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.290594+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.302969+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *44, first: ["'6qjgh278b8hy1zwkh08yfi50jll69uyr'", "'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJ\u2026'", "'2027-01-15 03:48:56.290594+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.333244+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        events: *35
        trace: &56
        - &92 [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *53
        - &76 [{id: *45, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &77 [{id: *46, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *54
        reached: 0
        exchanges: &57 [*55, *49]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775336.2583086, length: 0.08470702171325684}
          changes:
          - table: *6
            row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.333244+00"]
            count: 1
          - *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.475284+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.508449+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.530920+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *44, first: ["'6qjgh278b8hy1zwkh08yfi50jll69uyr'", "'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJ\u2026'", "'2027-01-15 03:48:56.508449+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.588896+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *56
          reached: 0
          exchanges: *57
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775336.4727197, length: 0.13506531715393066}
            changes:
            - table: *6
              row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.588896+00"]
              count: 1
            - *50
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &80 {order: [A, B], pauses: [*46], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.358626+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.389483+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.394622+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.428640+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *4
            events: *58
            trace:
            - *59
            - &68 [&64 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &69 [&65 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *60
            - &83 [{id: *46, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *61
            reached: 1
            exchanges: *62
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775336.356345, length: 0.10659909248352051}
              changes:
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.389483+00"]
                count: 1
              - *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.624709+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.668612+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.680395+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.738556+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *59
            - *63
            - [*64, 3]
            - [*65, 4]
            - [*66, 2]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *62
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775336.6221628, length: 0.1661686897277832}
              changes:
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.738556+00"]
                count: 1
              - *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.003476+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM'', "expire_date" = ''2027-01-15 03:48:59.035645+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.053370+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *44, first: ["'6qjgh278b8hy1zwkh08yfi50jll69uyr'", "'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJ\u2026'", "'2027-01-15 03:48:59.035645+00'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM'', "expire_date" = ''2027-01-15 03:48:59.083897+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          events: *41
          trace: *67
          reached: 0
          exchanges: *62
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775339.000897, length: 0.09520649909973145}
            changes:
            - table: *6
              row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM', "2027-01-15 03:48:59.083897+00"]
              count: 1
            - *50
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*46, *52], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:58.871257+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdS:gdG7EVtbCYbMOYXs5gD6ShqBZ5OchNBnay2mhOQqNdY'', "expire_date" = ''2027-01-15 03:48:58.906438+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:58.911382+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdS:gdG7EVtbCYbMOYXs5gD6ShqBZ5OchNBnay2mhOQqNdY'', "expire_date" = ''2027-01-15 03:48:58.961823+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *4
            - *38
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *59
            - *68
            - &70 [{id: *46, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [&71 {id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *62
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775338.8685946, length: 0.12009119987487793}
              changes:
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdS:gdG7EVtbCYbMOYXs5gD6ShqBZ5OchNBnay2mhOQqNdY', "2027-01-15 03:48:58.961823+00"]
                count: 1
              - *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*46, *31], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.208438+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM'', "expire_date" = ''2027-01-15 03:48:59.228689+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.232437+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM'', "expire_date" = ''2027-01-15 03:48:59.252844+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *4
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *59
            - *68
            - *69
            - *70
            - [*71, 4]
            - [{id: *26, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *62
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775339.2064412, length: 0.07778692245483398}
              changes:
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM', "2027-01-15 03:48:59.228689+00"]
                count: 1
              - *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /session_theme, POST /session_start], false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.974772+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k'', "expire_date" = ''2027-01-15 03:48:57.013306+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'vs5s36z0kol39otk8f0a39vu4ngf7mj5' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''vs5s36z0kol39otk8f0a39vu4ngf7mj5'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.067078+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: *41
        trace: &85
        - *59
        - *63
        - *47
        - *72
        - *73
        - *48
        reached: 0
        exchanges: &84 [*49, *32]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775336.9717312, length: 0.11545443534851074}
          changes:
          - table: *6
            row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k', "2027-01-15 03:48:57.013306+00"]
            count: 1
          - *50
          - table: *6
            row: [vs5s36z0kol39otk8f0a39vu4ngf7mj5, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.067078+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'ngjau4wb0oqmzipm7ebg57voqdh8hf6t' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''ngjau4wb0oqmzipm7ebg57voqdh8hf6t'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE'', ''2027-01-15 03:48:56.872996+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:56.893016+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc'', "expire_date" = ''2027-01-15 03:48:56.937822+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        events: *35
        trace: &78
        - *74
        - *75
        - *53
        - *76
        - *77
        - *54
        reached: 0
        exchanges: &79 [*32, *49]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775336.807348, length: 0.14720845222473145}
          changes:
          - table: *6
            row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdQ:QNDVE_r70lGFsYqtFCN_T97OTPR7EhpXrWE01kl9HRc', "2027-01-15 03:48:56.937822+00"]
            count: 1
          - *50
          - table: *6
            row: [ngjau4wb0oqmzipm7ebg57voqdh8hf6t, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdQ:HHKE5g8gJSQCgFAkpSMAowVcYaHItLGw4eSPg9YdXAE', "2027-01-15 03:48:56.872996+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '8cuz5esokij1yeotgstd1413lcpth4yz' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''8cuz5esokij1yeotgstd1413lcpth4yz'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.295321+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.311608+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k'', "expire_date" = ''2027-01-15 03:48:57.334061+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *35
          trace: *78
          reached: 0
          exchanges: *79
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775337.2619357, length: 0.08866047859191895}
            changes:
            - table: *6
              row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k', "2027-01-15 03:48:57.334061+00"]
              count: 1
            - *50
            - table: *6
              row: ["8cuz5esokij1yeotgstd1413lcpth4yz", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.295321+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *80
            fault: null
            steps:
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.118275+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k'', "expire_date" = ''2027-01-15 03:48:57.162776+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'wwilh13txgk5uc9rzi67p5qzd6qw9cko' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''wwilh13txgk5uc9rzi67p5qzd6qw9cko'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.211996+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *4
            events: *58
            trace:
            - *59
            - *81
            - *82
            - *60
            - *83
            - *61
            reached: 1
            exchanges: *84
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775337.115927, length: 0.12534046173095703}
              changes:
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdR:js7Qk8opqceCtu74kvIEczg4AN-1HM3l6YdhcNjU93k', "2027-01-15 03:48:57.162776+00"]
                count: 1
              - *50
              - table: *6
                row: [wwilh13txgk5uc9rzi67p5qzd6qw9cko, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.211996+00"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: &110 {order: [B, A], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '5x75fh0ux9hwolhxrj6h3qdub626ukf8' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''5x75fh0ux9hwolhxrj6h3qdub626ukf8'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdT:R8448eGDl4RmcFMEYRZC_RI9w4ZhYrvkdJOdl4kZRQw'', ''2027-01-15 03:48:59.318870+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.323090+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *43, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM'', "expire_date" = ''2027-01-15 03:48:59.344318+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *74
            - [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&112 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&113 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&114 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *79
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775339.295497, length: 0.06670141220092773}
              changes:
              - table: *6
                row: ["5x75fh0ux9hwolhxrj6h3qdub626ukf8", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdT:R8448eGDl4RmcFMEYRZC_RI9w4ZhYrvkdJOdl4kZRQw', "2027-01-15 03:48:59.31887+00"]
                count: 1
              - table: *6
                row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdT:nneA024AeNzEdXLlSROGu0NP5SNr4-6g2uNeJ7FnRKM', "2027-01-15 03:48:59.344318+00"]
                count: 1
              - *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: A, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:49:00.204410+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *43, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE "django_session" SET "session_data" = ''eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdU:LW1dTGfLWbgkf-EtOFJyQ-AKu2XuIGXF8roYe16Qf2I'', "expire_date" = ''2027-01-15 03:49:00.234382+00:00''::timestamptz WHERE "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr''', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'wenwuiwcin62enp086c92yxq87uqpczq' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''wenwuiwcin62enp086c92yxq87uqpczq'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdU:avOueENS5oJlbk9Cs-v6rNZrOgljp6mntCM_2Wd5Wec'', ''2027-01-15 03:49:00.272705+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          events: *41
          trace: *85
          reached: 0
          exchanges: *84
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775340.2023332, length: 0.0774986743927002}
            changes:
            - table: *6
              row: ["6qjgh278b8hy1zwkh08yfi50jll69uyr", 'eyJuYW1lIjoiYnV5ZXIxIiwidGhlbWUiOiJkYXJrIn0:1xjTdU:LW1dTGfLWbgkf-EtOFJyQ-AKu2XuIGXF8roYe16Qf2I', "2027-01-15 03:49:00.234382+00"]
              count: 1
            - *50
            - table: *6
              row: [wenwuiwcin62enp086c92yxq87uqpczq, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdU:avOueENS5oJlbk9Cs-v6rNZrOgljp6mntCM_2Wd5Wec', "2027-01-15 03:49:00.272705+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
  - operations: [[POST /session_start, POST /session_theme], false]
    progress: {coverage: {run: [5, 3], missed: [0, 0], pending: [0, 9]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *22
        fault: null
        steps:
        - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'aik3qv5s7lc31cfhk20p8uvzv3e4yqze' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''aik3qv5s7lc31cfhk20p8uvzv3e4yqze'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.625170+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.644531+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &91 {Rows: {columns: *44, first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'po2j0o3c5kgqf4zx63ln5mvng7sqpogo' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''po2j0o3c5kgqf4zx63ln5mvng7sqpogo'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA'', ''2027-01-15 03:48:57.676923+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: &108 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &109
        - *39
        - *86
        - *47
        - *87
        - [*88, 4]
        - [*89, 5]
        - [*90, 6]
        reached: 0
        exchanges: &107 [*27, *55]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775337.5876834, length: 0.10749650001525879}
          changes:
          - table: *6
            row: [aik3qv5s7lc31cfhk20p8uvzv3e4yqze, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.62517+00"]
            count: 1
          - table: *6
            row: [po2j0o3c5kgqf4zx63ln5mvng7sqpogo, 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA', "2027-01-15 03:48:57.676923+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.487815+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *91, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'zts0oj0ngirve4747ergx8p7sdt2g2wn' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''zts0oj0ngirve4747ergx8p7sdt2g2wn'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA'', ''2027-01-15 03:48:57.510080+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *33
        - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'dtdg0vvs1i9othx0tazl0hj24ayyspqh' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''dtdg0vvs1i9othx0tazl0hj24ayyspqh'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.561679+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        events: &99 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &100
        - *92
        - &111 [*93, 1]
        - [*94, 2]
        - [*95, 3]
        - [*96, 4]
        - [*97, 5]
        - [*98, 6]
        reached: 0
        exchanges: &101 [*55, *27]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798775337.4858832, length: 0.09227824211120605}
          changes:
          - table: *6
            row: [dtdg0vvs1i9othx0tazl0hj24ayyspqh, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.561679+00"]
            count: 1
          - table: *6
            row: [zts0oj0ngirve4747ergx8p7sdt2g2wn, 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA', "2027-01-15 03:48:57.51008+00"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.827318+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *91, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'iz3jl4nzea1bjedkratcp37xje1gb6zs' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''iz3jl4nzea1bjedkratcp37xje1gb6zs'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA'', ''2027-01-15 03:48:57.865266+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'hgm31bd9pq09wjryckehe0unblbyitgg' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''hgm31bd9pq09wjryckehe0unblbyitgg'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.918599+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          events: *99
          trace: *100
          reached: 0
          exchanges: *101
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775337.8219256, length: 0.11438274383544922}
            changes:
            - table: *6
              row: [hgm31bd9pq09wjryckehe0unblbyitgg, 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.918599+00"]
              count: 1
            - table: *6
              row: [iz3jl4nzea1bjedkratcp37xje1gb6zs, 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA', "2027-01-15 03:48:57.865266+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *102
            fault: null
            steps:
            - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '8vnb0l6yfbfgwl0iexdphs36j0tb91pe' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''8vnb0l6yfbfgwl0iexdphs36j0tb91pe'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E'', ''2027-01-15 03:48:57.732108+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:57.735634+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *91, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'juumiz75ouzucl1mwhqcmxrchidzr9ev' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''juumiz75ouzucl1mwhqcmxrchidzr9ev'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA'', ''2027-01-15 03:48:57.780151+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *4
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
            trace:
            - *39
            - *68
            - [*103, 3]
            - [*104, 4]
            - [*105, 5]
            - *106
            - [*66, 6]
            reached: 1
            exchanges: *107
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775337.7078972, length: 0.09736895561218262}
              changes:
              - table: *6
                row: ["8vnb0l6yfbfgwl0iexdphs36j0tb91pe", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdR:w2WvPf7ICIWVHHJqQ6IdZMribpACjHujTOWmhCL-Z5E', "2027-01-15 03:48:57.732108+00"]
                count: 1
              - table: *6
                row: [juumiz75ouzucl1mwhqcmxrchidzr9ev, 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdR:0-q5tW15wl6kIuqTJt_G31Y6ZoGLzomzw8kMYgTeMRA', "2027-01-15 03:48:57.780151+00"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '7i7qqvgnur9dyhq6513nvlmtinvbn9kw' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''7i7qqvgnur9dyhq6513nvlmtinvbn9kw'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdS:5_yDeufyV3knuklhC1JoWJg-tTItM3NaKFKimLAJuwM'', ''2027-01-15 03:48:58.115389+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:58.140085+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *91, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '5xw2ugqt10pavb77flw6go3o25qa8zn3' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''5xw2ugqt10pavb77flw6go3o25qa8zn3'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdS:8BoSLH8HulwuOYBs5cSoiFLF8NSOTaOUxMKwhWsEhmo'', ''2027-01-15 03:48:58.184452+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          events: *108
          trace: *109
          reached: 0
          exchanges: *107
          endings: *18
          logs: {}
          state:
            clock: {start: 1798775338.0717413, length: 0.1293942928314209}
            changes:
            - table: *6
              row: ["5xw2ugqt10pavb77flw6go3o25qa8zn3", 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdS:8BoSLH8HulwuOYBs5cSoiFLF8NSOTaOUxMKwhWsEhmo', "2027-01-15 03:48:58.184452+00"]
              count: 1
            - table: *6
              row: ["7i7qqvgnur9dyhq6513nvlmtinvbn9kw", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdS:5_yDeufyV3knuklhC1JoWJg-tTItM3NaKFKimLAJuwM', "2027-01-15 03:48:58.115389+00"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *110
            fault: null
            steps:
            - {slot: B, statement: {Sql: [['SELECT "django_session"."session_key", "django_session"."session_data", "django_session"."expire_date" FROM "django_session" WHERE ("django_session"."expire_date" > ''2027-01-01 03:48:59.632614+00:00''::timestamptz AND "django_session"."session_key" = ''6qjgh278b8hy1zwkh08yfi50jll69uyr'') LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *91, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = 'lt0yabskqfzeitcqpsvtlhsokfixfi7h' LIMIT 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''lt0yabskqfzeitcqpsvtlhsokfixfi7h'', ''eyJ0aGVtZSI6ImRhcmsifQ:1xjTdT:uE7lOhGcnkQ_pn2SjHRGhT12gr7BBy3mZ1Yce3AGDAE'', ''2027-01-15 03:48:59.673261+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[SELECT 1 AS "a" FROM "django_session" WHERE "django_session"."session_key" = '9d1yw1dlytsr0xe2et73jy020l80qjj7' LIMIT 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "django_session" ("session_key", "session_data", "expire_date") VALUES (''9d1yw1dlytsr0xe2et73jy020l80qjj7'', ''eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdT:R8448eGDl4RmcFMEYRZC_RI9w4ZhYrvkdJOdl4kZRQw'', ''2027-01-15 03:48:59.713966+00:00''::timestamptz)', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Ended: B}]
            trace:
            - *92
            - *111
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [*112, 5]
            - [*113, 2]
            - [*114, 6]
            reached: 1
            exchanges: *101
            endings: *18
            logs: {}
            state:
              clock: {start: 1798775339.630353, length: 0.10110831260681152}
              changes:
              - table: *6
                row: ["9d1yw1dlytsr0xe2et73jy020l80qjj7", 'eyJuYW1lIjoiYnV5ZXIxIn0:1xjTdT:R8448eGDl4RmcFMEYRZC_RI9w4ZhYrvkdJOdl4kZRQw', "2027-01-15 03:48:59.713966+00"]
                count: 1
              - table: *6
                row: [lt0yabskqfzeitcqpsvtlhsokfixfi7h, 'eyJ0aGVtZSI6ImRhcmsifQ:1xjTdT:uE7lOhGcnkQ_pn2SjHRGhT12gr7BBy3mZ1Yce3AGDAE', "2027-01-15 03:48:59.673261+00"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
