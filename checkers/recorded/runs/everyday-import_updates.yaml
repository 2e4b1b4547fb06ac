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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /import_updates], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/import_updates"
    headers: [[host, !bytes "127.0.0.1:20696"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &14 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''cap'' LIMIT 21 FOR UPDATE', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: &1 [id, sku, price, views, listed], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &31 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''cap'', 9, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &15 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21 FOR UPDATE', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &32 {Rows: {columns: *1, first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &16 {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &17 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''pen'' LIMIT 21 FOR UPDATE', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &12 {slot: A, statement: &33 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") VALUES (''pen'', 9, 0, true) RETURNING "shop_product"."id"', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &13 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &18 {actor: A, label: 1501793741, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &19 {actor: A, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &21 {actor: A, label: 1501793741, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &22 {actor: A, label: 4091157245, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &23 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &24 {actor: A, label: 1501793741, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &25 {actor: A, label: 3328183021, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      - [{id: &26 {actor: A, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 8]
      reached: 0
      exchanges: [&27 {slot: A, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"created\", \"mug\": \"updated\", \"pen\": \"created\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &29
          table: &4
            name: shop_product
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_product
            is_view: false
          row: ["1", mug, "30", "0", t]
          count: -1
        - &30
          table: *4
          row: ["1", mug, "9", "0", t]
          count: 1
        - table: *4
          row: ["2", cap, "9", "0", t]
          count: 1
        - table: *4
          row: ["3", pen, "9", "0", t]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /import_updates, POST /import_updates], false]
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [0, 58]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &70 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *5
        - *6
        - *7
        - *8
        - *9
        - *10
        - *11
        - *12
        - *13
        - {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["6", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 6, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: B, statement: *15, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &34 {Rows: {columns: *1, first: ["1", "'mug'", "9", "0", "'t'"], count: 1}}, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["7", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &75 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
        trace: &76
        - &63 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &81 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &89 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &90 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &91 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &104 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - &105 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &35 {actor: B, label: 1501793741, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &38 {actor: B, label: 4091157245, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &36 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &37 {actor: B, label: 1501793741, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &85 {actor: B, label: 4091157245, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - [{id: &39 {actor: B, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        - [{id: &40 {actor: B, label: 1501793741, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 15]
        - [{id: &86 {actor: B, label: 4091157245, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 16]
        - [{id: &41 {actor: B, label: 860606716, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 17]
        reached: 0
        exchanges: &77 [*27, {slot: B, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"updated\", \"mug\": \"updated\", \"pen\": \"updated\"}"}]
        endings: &42 {A: &28 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *28}
        logs: {}
        state:
          clock: {start: 1798775212.4416382, length: 0.6813960075378418}
          changes:
          - *29
          - *30
          - table: *4
            row: ["6", cap, "9", "0", t]
            count: 1
          - table: *4
            row: ["7", pen, "9", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &43 [14862, 26102, 27787, 28425, 32863, 33205, 35693, 36141, 36765, 36873, 37209, 37501, 37829, 37961, 38137, 39881, 40599, 41463, 43153, 45093, 46467, 46761]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &45 {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *31, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *15, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *32, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["8", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: *15, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["9", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &59 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
        trace: &60
        - [{id: *35, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &64 {actor: B, label: 3328183021, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *36, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &65 {actor: B, label: 3328183021, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &66 {actor: A, label: 4091157245, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 15]
        - [{id: &67 {actor: A, label: 4091157245, occurrence: 2}, position: 1, pauses_before: 0, is_uncontended: true}, 16]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 17]
        reached: 0
        exchanges: &61 [&69 {slot: B, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"created\", \"mug\": \"updated\", \"pen\": \"created\"}"}, &68 {slot: A, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"updated\", \"mug\": \"updated\", \"pen\": \"updated\"}"}]
        endings: *42
        logs: {}
        state:
          clock: {start: 1798775213.1680243, length: 0.5212655067443848}
          changes:
          - *29
          - *30
          - table: *4
            row: ["8", cap, "9", "0", t]
            count: 1
          - table: *4
            row: ["9", pen, "9", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *43
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *44
          fault: null
          steps:
          - *45
          - *46
          - *47
          - *48
          - *49
          - *50
          - *51
          - *52
          - *53
          - {slot: A, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["13", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 13, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - *55
          - *56
          - *57
          - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["14", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *58
          events: *59
          trace: *60
          reached: 0
          exchanges: *61
          endings: *42
          logs: {}
          state:
            clock: {start: 1798775214.3794868, length: 0.4458909034729004}
            changes:
            - *29
            - *30
            - table: *4
              row: ["13", cap, "9", "0", t]
              count: 1
            - table: *4
              row: ["14", pen, "9", "0", t]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *43
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: *31, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &79 {Error: {message: duplicate key value violates unique constraint "shop_product_sku_key", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *31, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - {slot: A, statement: {Sql: [[ROLLBACK TO SAVEPOINT "s140633537771200_x1", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["10", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - {slot: A, statement: *15, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *34, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &88 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["11", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &114 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 1}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: A}]
            trace:
            - *63
            - [&82 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&83 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&93 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&94 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&92 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&106 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&107 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&108 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&109 {id: {actor: A, label: 2904634458, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&116 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - &117 [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [&84 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - &118 [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            - &119 [&111 {id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 16]
            - [&95 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 17]
            - &110 [{id: {actor: A, label: 1501793741, occurrence: 3}, position: 0, pauses_before: 1, is_uncontended: true}, 18]
            - [{id: *67, position: 0, pauses_before: 1, is_uncontended: true}, 19]
            - &112 [&120 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 20]
            reached: 1
            exchanges: [*68, *69]
            endings: *42
            logs: {}
            state:
              clock: {start: 1798775213.7723727, length: 0.5520875453948975}
              changes:
              - *29
              - *30
              - table: *4
                row: ["10", cap, "9", "0", t]
                count: 1
              - table: *4
                row: ["11", pen, "9", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *43
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *70
          fault: null
          steps:
          - *5
          - *6
          - *7
          - *8
          - *9
          - *10
          - *11
          - *12
          - *13
          - {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["18", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *71
          - *72
          - *73
          - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["19", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 19, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          events: *75
          trace: *76
          reached: 0
          exchanges: *77
          endings: *42
          logs: {}
          state:
            clock: {start: 1798775215.4421837, length: 0.35786914825439453}
            changes:
            - *29
            - *30
            - table: *4
              row: ["18", cap, "9", "0", t]
              count: 1
            - table: *4
              row: ["19", pen, "9", "0", t]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *43
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *78
            - {slot: B, statement: *31, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *79, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *32, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK TO SAVEPOINT "s140567167104704_x1", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["15", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *80
            - *71
            - *72
            - *73
            - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["17", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}]
            trace:
            - *63
            - *81
            - [*82, 3]
            - [*83, 4]
            - [*84, 2]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [&96 {id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [&97 {id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&98 {id: *26, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: {actor: B, label: 2904634458, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &101 [{id: *40, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            - [&99 {id: *85, position: 1, pauses_before: 1, is_uncontended: true}, 16]
            - [&100 {id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 17]
            - [{id: {actor: B, label: 1501793741, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: true}, 18]
            - [&102 {id: *86, position: 1, pauses_before: 1, is_uncontended: true}, 19]
            - [&103 {id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 20]
            reached: 1
            exchanges: *77
            endings: *42
            logs: {}
            state:
              clock: {start: 1798775214.902272, length: 0.4830598831176758}
              changes:
              - *29
              - *30
              - table: *4
                row: ["15", cap, "9", "0", t]
                count: 1
              - table: *4
                row: ["17", pen, "9", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *43
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *8
            - *9
            - *10
            - {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["20", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 20, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - {slot: B, statement: *15, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 5, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *88
            - &113 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["21", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
            trace:
            - *63
            - *81
            - *89
            - *90
            - *91
            - [*82, 6]
            - [*92, 7]
            - [*93, 8]
            - [*94, 9]
            - [*95, 5]
            - [*96, 10]
            - [*97, 11]
            - [*98, 12]
            - [*99, 13]
            - [*100, 14]
            - *101
            - [*102, 16]
            - [*103, 17]
            reached: 1
            exchanges: *77
            endings: *42
            logs: {}
            state:
              clock: {start: 1798775215.8624058, length: 0.39144182205200195}
              changes:
              - *29
              - *30
              - table: *4
                row: ["20", cap, "9", "0", t]
                count: 1
              - table: *4
                row: ["21", pen, "9", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *43
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *8
            - *9
            - *10
            - *11
            - {slot: A, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *79, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["22", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - *71
            - *72
            - *73
            - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - {slot: A, statement: {Sql: [[ROLLBACK TO SAVEPOINT "s140633537771200_x2", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["23", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Ended: B}, {Answered: 7}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: A}]
            trace:
            - *63
            - *81
            - *89
            - *90
            - *91
            - *104
            - *105
            - [*82, 8]
            - [*92, 9]
            - [*93, 10]
            - [*94, 11]
            - [&115 {id: *85, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [*106, 13]
            - [*107, 14]
            - [*83, 15]
            - [*108, 16]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*109, 17]
            - *110
            - [*111, 19]
            - *112
            reached: 1
            exchanges: &121 [{slot: A, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"created\", \"mug\": \"updated\", \"pen\": \"updated\"}"}, {slot: B, request: POST /import_updates, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cap\": \"updated\", \"mug\": \"updated\", \"pen\": \"created\"}"}]
            endings: *42
            logs: {}
            state:
              clock: {start: 1798775216.312194, length: 0.548755407333374}
              changes:
              - *29
              - *30
              - table: *4
                row: ["22", cap, "9", "0", t]
                count: 1
              - table: *4
                row: ["23", pen, "9", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *43
              delay_queues: []
              has_unread_keys: false
          number: 4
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
            - {slot: A, statement: *15, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *34, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *1, first: ["30", "'cap'", "9", "0", "'t'"], count: 1}}, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 30, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - {slot: B, statement: *15, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *113
            - *62
            - {slot: B, statement: *17, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 5, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *9
            - *10
            - {slot: A, statement: *17, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *1, first: ["31", "'pen'", "9", "0", "'t'"], count: 1}}, transaction: 6, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE "shop_product" SET "price" = 9 WHERE "shop_product"."id" = 31, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *114
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 3}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}]
            trace:
            - *63
            - *81
            - *89
            - [*82, 4]
            - [*92, 5]
            - [*93, 6]
            - [*94, 7]
            - [*115, 8]
            - [*106, 9]
            - [*107, 10]
            - [*83, 11]
            - [*108, 12]
            - [*116, 3]
            - *117
            - [*95, 14]
            - *118
            - *119
            - [*120, 17]
            reached: 1
            exchanges: *121
            endings: *42
            logs: {}
            state:
              clock: {start: 1798775218.0158114, length: 0.3623464107513428}
              changes:
              - *29
              - *30
              - table: *4
                row: ["30", cap, "9", "0", t]
                count: 1
              - table: *4
                row: ["31", pen, "9", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *43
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
