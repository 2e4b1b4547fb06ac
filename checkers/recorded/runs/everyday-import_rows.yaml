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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /import_rows], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/import_rows"
    headers: [[host, !bytes "127.0.0.1:26934"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &12 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''cap'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: &1 [id, sku, price, views, listed], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &25 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''cap'', 30, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &13 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: *1, first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &15 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''pen'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &26 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''pen'', 30, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &16 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &17 {actor: A, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &19 {actor: A, label: 2801214043, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &20 {actor: A, label: 2801214043, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &21 {actor: A, label: 3328183021, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &22 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&23 {slot: A, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 2, \"skipped\": 1}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &4
            name: shop_product
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_product
            is_view: false
          row: ["2", cap, "30", "0", t]
          count: 1
        - table: *4
          row: ["3", pen, "30", "0", t]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /import_rows, POST /import_rows], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 24]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &52 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *5
        - *6
        - *7
        - *8
        - *9
        - *10
        - *11
        - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["6", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["7", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &54
        - &45 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &65 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &66 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &72 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &27 {actor: B, label: 2801214043, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &28 {actor: B, label: 2801214043, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &29 {actor: B, label: 2801214043, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &55 [*23, {slot: B, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 0, \"skipped\": 3}"}]
        endings: &30 {A: &24 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *24}
        logs: {}
        state:
          clock: {start: 1798775210.9376228, length: 0.33121442794799805}
          changes:
          - table: *4
            row: ["6", cap, "30", "0", t]
            count: 1
          - table: *4
            row: ["7", pen, "30", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [14668, 20620, 22526, 26905, 32961, 33397, 33887, 34243, 34253, 35213, 35361, 36341, 37081, 37235, 39359, 39593, 39673, 44305, 44349, 44357, 45147, 45363]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *26, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["8", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["9", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &42
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &46 {actor: B, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &47 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &48 {actor: B, label: 3328183021, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &49 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &43 [&51 {slot: B, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 2, \"skipped\": 1}"}, &50 {slot: A, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 0, \"skipped\": 3}"}]
        endings: *30
        logs: {}
        state:
          clock: {start: 1798775211.3090868, length: 0.2434849739074707}
          changes:
          - table: *4
            row: ["8", cap, "30", "0", t]
            count: 1
          - table: *4
            row: ["9", pen, "30", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *32
          fault: null
          steps:
          - *33
          - *34
          - *35
          - *36
          - *37
          - *38
          - *39
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["13", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["14", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *41
          trace: *42
          reached: 0
          exchanges: *43
          endings: *30
          logs: {}
          state:
            clock: {start: 1798775211.9944942, length: 0.3346395492553711}
            changes:
            - table: *4
              row: ["13", cap, "30", "0", t]
              count: 1
            - table: *4
              row: ["14", pen, "30", "0", t]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: *25, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &57 {Error: {message: duplicate key value violates unique constraint "shop_product_sku_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &75 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - &61 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *26, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["10", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["11", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *45
            - &85 [&59 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&60 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&69 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &76 [&67 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &77 [&68 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&70 {id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&78 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&79 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - &71 [{id: {actor: A, label: 2801214043, occurrence: 3}, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: [*50, *51]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775211.595364, length: 0.34863996505737305}
              changes:
              - table: *4
                row: ["10", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["11", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *52
          fault: null
          steps:
          - *5
          - *6
          - *7
          - *8
          - *9
          - *10
          - *11
          - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["18", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["19", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *53
          trace: *54
          reached: 0
          exchanges: *55
          endings: *30
          logs: {}
          state:
            clock: {start: 1798775212.826249, length: 0.302471399307251}
            changes:
            - table: *4
              row: ["18", cap, "30", "0", t]
              count: 1
            - table: *4
              row: ["19", pen, "30", "0", t]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *56
            - &81 {slot: B, statement: *25, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *8
            - *9
            - &82 {slot: A, statement: *26, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["15", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["17", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *45
            - *58
            - [*59, 3]
            - [*60, 4]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [&73 {id: &86 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &74 [{id: &87 {actor: B, label: 2801214043, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *55
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775212.3881657, length: 0.36495327949523926}
              changes:
              - table: *4
                row: ["15", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["17", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *8
            - *9
            - {slot: A, statement: *26, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *57, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["20", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *61
            - *62
            - *63
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["21", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 5}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *45
            - *58
            - *64
            - *65
            - *66
            - [*59, 6]
            - [*67, 7]
            - [*68, 8]
            - [*60, 9]
            - [*69, 10]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [*70, 11]
            - *71
            reached: 1
            exchanges: &80 [{slot: A, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 1, \"skipped\": 2}"}, {slot: B, request: POST /import_rows, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\": 1, \"skipped\": 2}"}]
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775213.2010405, length: 0.33580613136291504}
              changes:
              - table: *4
                row: ["20", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["21", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *8
            - *9
            - *10
            - *11
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["23", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *61
            - {slot: B, statement: *26, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *57, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["24", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Waited: 10}, {Answered: 6}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *45
            - *58
            - *64
            - *65
            - *66
            - *72
            - [*59, 7]
            - [*67, 8]
            - [*68, 9]
            - [*60, 10]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [*73, 11]
            - *74
            reached: 1
            exchanges: *55
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775213.5740206, length: 0.13425588607788086}
              changes:
              - table: *4
                row: ["23", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["24", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *8
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["26", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *61
            - {slot: B, statement: *26, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["27", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace:
            - *45
            - *58
            - *64
            - [*59, 4]
            - *76
            - *77
            - [*60, 7]
            - [*69, 8]
            - [*78, 3]
            - [*79, 9]
            reached: 1
            exchanges: *80
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775213.7507923, length: 0.3014359474182129}
              changes:
              - table: *4
                row: ["26", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["27", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17, *46], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *56
            - *81
            - *7
            - *8
            - *9
            - *82
            - *83
            - *84
            - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["30", "'cap'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["31", "'pen'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *45
            - *85
            - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [{id: *46, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *86, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - [{id: *28, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            - [{id: *87, position: 1, pauses_before: 2, is_uncontended: true}, 12]
            reached: 2
            exchanges: *55
            endings: *30
            logs: {}
            state:
              clock: {start: 1798775214.3131063, length: 0.24021172523498535}
              changes:
              - table: *4
                row: ["30", cap, "30", "0", t]
                count: 1
              - table: *4
                row: ["31", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
