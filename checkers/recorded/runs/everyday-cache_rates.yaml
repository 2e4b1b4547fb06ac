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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_rates], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_rates"
    headers: [[host, !bytes "127.0.0.1:26723"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &6 {Redis: {name: GET, text: 'GET :1:rates', arguments: [!bytes ":1:rates"], keys: [[GET, !bytes ":1:rates"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &19 {Call: {name: GET /rates, text: 'stub: GET /rates'}}, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &20 {Redis: {name: SET, text: "SET :1:rates \uFFFD \uFFFD        }\uFFFD\uFFFD eur\uFFFD\u2026 EX 600", arguments: [!bytes ":1:rates", [128, 5, 149, 12, 0, 0, 0, 0, 0, 0, 0, 125, 148, 140, 3, 101, 117, 114, 148, 75, 2, 115, 46], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:rates"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &7 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &9 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (NULL, 60) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &10 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &11 {actor: A, label: 4001433851, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &12 {actor: A, label: 735368211, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &13 {actor: A, label: 1620364167, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &14 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &15 {actor: A, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&16 {slot: A, request: POST /cache_rates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\": false}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &18 {name: shop_order, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_order, is_view: false}, row: ["1", null, "60"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /cache_rates, POST /cache_rates], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &33 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &34
        - *1
        - *2
        - *3
        - *4
        - *5
        - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &21 {Value: "\uFFFD \uFFFD        }\uFFFD\uFFFD eur\uFFFD\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &36
        - &40 [&50 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [&51 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [&52 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &89 [&43 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&44 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&45 {id: &22 {actor: B, label: 4001433851, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &46 [{id: &23 {actor: B, label: 2801214043, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &47 [{id: &24 {actor: B, label: 3576935981, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [*16, {slot: B, request: POST /cache_rates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\": true}"}]
        endings: &25 {A: &17 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *17}
        logs: {}
        state:
          clock: {start: 1798776534.3524926, length: 0.22812676429748535}
          changes:
          - table: *18
            row: ["3", null, "60"]
            count: 1
          - table: *18
            row: ["4", null, "60"]
            count: 1
          calls: []
          violation: null
          keys: &26 [[[0, !bytes ":1:rates"], "\\x8005950c000000000000007d948c03657572944b02732e"]]
          expired_keys: []
          ports: &27 [19947, 22036, 26133, 28654, 32821, 32935, 35133, 37389, 37423, 37893, 38077, 38309, 38327, 39601, 40807, 41179, 41239, 43075, 43151, 43843, 45235, 45423]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *19, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &31
        - [&58 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&59 {id: &66 {actor: B, label: 735368211, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&60 {id: &67 {actor: B, label: 1620364167, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&61 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&63 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &64 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &65 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &32 [&68 {slot: B, request: POST /cache_rates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\": false}"}, {slot: A, request: POST /cache_rates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\": true}"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798776534.6202, length: 0.32615208625793457}
          changes:
          - table: *18
            row: ["5", null, "60"]
            count: 1
          - table: *18
            row: ["6", null, "60"]
            count: 1
          calls: []
          violation: null
          keys: *26
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776535.6705103, length: 0.3821089267730713}
            changes:
            - table: *18
              row: ["10", null, "60"]
              count: 1
            - table: *18
              row: ["9", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776536.088127, length: 0.2703206539154053}
            changes:
            - table: *18
              row: ["11", null, "60"]
              count: 1
            - table: *18
              row: ["12", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776536.458337, length: 0.22313475608825684}
            changes:
            - table: *18
              row: ["13", null, "60"]
              count: 1
            - table: *18
              row: ["14", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776536.7197897, length: 0.3197343349456787}
            changes:
            - table: *18
              row: ["15", null, "60"]
              count: 1
            - table: *18
              row: ["16", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - *1
          - *2
          - *3
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &49 {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *40
          - *41
          - *42
          - &53 [*43, 4]
          - &54 [*44, 5]
          - [*45, 3]
          - *46
          - *47
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776537.113383, length: 0.374070405960083}
            changes:
            - table: *18
              row: ["17", null, "60"]
              count: 1
            - table: *18
              row: ["18", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776537.5414407, length: 1.3920962810516357}
            changes:
            - table: *18
              row: ["19", null, "60"]
              count: 1
            - table: *18
              row: ["20", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *33
          fault: null
          steps:
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *2
          - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *38
          - *39
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - [*50, 1]
          - [*51, 2]
          - [*52, 3]
          - *53
          - *54
          - [*45, 0]
          - *46
          - *47
          reached: 0
          exchanges: *37
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776539.0068853, length: 0.4026777744293213}
            changes:
            - table: *18
              row: ["21", null, "60"]
              count: 1
            - table: *18
              row: ["22", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *21, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - *57
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*58, 1]
          - [*59, 2]
          - [*60, 3]
          - [*61, 4]
          - [*62, 5]
          - [*63, 0]
          - *64
          - *65
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798776539.560065, length: 0.3834550380706787}
            changes:
            - table: *18
              row: ["23", null, "60"]
              count: 1
            - table: *18
              row: ["24", null, "60"]
              count: 1
            calls: []
            violation: null
            keys: *26
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &69 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &70
            - *1
            - *2
            - *3
            - &74 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &75 {slot: B, statement: *19, preamble: [], session: null, stage: Delivered, reply: Done, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &76 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &77 {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: B, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &71 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &72
            - *40
            - *41
            - [&81 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&82 {id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&83 {id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &90 [&84 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &91 [&85 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&86 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &87 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &88 [&92 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &73 [*16, *68]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798776535.029863, length: 0.5745296478271484}
              changes:
              - table: *18
                row: ["7", null, "60"]
                count: 1
              - table: *18
                row: ["8", null, "60"]
                count: 1
              calls: []
              violation: null
              keys: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *69
            fault: null
            steps: *70
            events: *71
            trace: *72
            reached: 1
            exchanges: *73
            endings: *25
            logs: {}
            state:
              clock: {start: 1798776540.0095344, length: 0.4447195529937744}
              changes:
              - table: *18
                row: ["25", null, "60"]
                count: 1
              - table: *18
                row: ["26", null, "60"]
                count: 1
              calls: []
              violation: null
              keys: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *74
            - *75
            - *76
            - *77
            - *78
            - *3
            - *79
            - *80
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *40
            - [*81, 2]
            - [*82, 3]
            - [*83, 4]
            - [*84, 5]
            - [*85, 6]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*86, 7]
            - *87
            - *88
            reached: 1
            exchanges: *73
            endings: *25
            logs: {}
            state:
              clock: {start: 1798776541.387821, length: 0.6322817802429199}
              changes:
              - table: *18
                row: ["29", null, "60"]
                count: 1
              - table: *18
                row: ["30", null, "60"]
                count: 1
              calls: []
              violation: null
              keys: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *34
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *40
            - *41
            - *42
            - *89
            - [*81, 5]
            - *90
            - *91
            - [*92, 4]
            reached: 1
            exchanges: *37
            endings: *25
            logs: {}
            state:
              clock: {start: 1798776542.1727371, length: 0.4304022789001465}
              changes:
              - table: *18
                row: ["31", null, "60"]
                count: 1
              - table: *18
                row: ["32", null, "60"]
                count: 1
              calls: []
              violation: null
              keys: *26
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
