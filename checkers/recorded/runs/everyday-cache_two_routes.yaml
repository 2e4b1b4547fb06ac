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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &71 [POST /cache_gross, POST /cache_gross_order], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_gross"
    headers: &1 [[host, !bytes "127.0.0.1:19354"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &3 {Redis: {name: GET, text: 'GET :1:gross', arguments: [!bytes ":1:gross"], keys: [[GET, !bytes ":1:gross"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &13 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &14 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &15 {Redis: {name: SET, text: 'SET :1:gross 36 EX 600', arguments: [!bytes ":1:gross", [51, 54], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:gross"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [&4 [{id: &8 {actor: A, label: 2334418692, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 71699776, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&11 {slot: A, request: POST /cache_gross, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"gross\": 36, \"cached\": false}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/cache_gross_order"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &52 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &53 {slot: A, statement: &55 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (NULL, 36) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &56 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*4, [{id: &57 {actor: A, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&58 {slot: A, request: POST /cache_gross_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &59 {name: shop_order, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_order, is_view: false}, row: ["1", null, "36"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /cache_gross, POST /cache_gross], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - *5
        - *6
        - *7
        - &54 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &27 [&40 [&29 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &41 [&30 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1], &73 [&31 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2], &74 [&32 {id: &16 {actor: B, label: 2334418692, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &28 [*11, {slot: B, request: POST /cache_gross, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"gross\": 36, \"cached\": true}"}]
        endings: &17 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798783377.6949205, length: 0.07294225692749023}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:gross"], "36"]]
          expired_keys: []
          ports: &18 [17189, 20610, 26313, 26900, 33151, 33631, 35401, 37077, 37977, 38377, 39499, 39779, 39881, 40695, 41889, 42791, 42873, 43059, 43813, 44195, 45779, 46197]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &76 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &22 [&61 [&36 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0], &80 [&37 {id: &42 {actor: B, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], &81 [&38 {id: &43 {actor: B, label: 71699776, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&39 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [&44 {slot: B, request: POST /cache_gross, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"gross\": 36, \"cached\": false}"}, &83 {slot: A, request: POST /cache_gross, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"gross\": 36, \"cached\": true}"}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798783377.7795534, length: 0.06127524375915527}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:gross"], "36"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783377.9270737, length: 0.04259634017944336}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783377.9836016, length: 0.04018664360046387}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783378.9454293, length: 0.0357508659362793}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783379.0064034, length: 0.03818655014038086}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: &33
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *13, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &34 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &35 [[*29, 1], [*30, 2], [*31, 3], [*32, 0]]
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783379.0600066, length: 0.03514885902404785}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783379.1076407, length: 1.1386854648590088}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783380.2550151, length: 0.027799129486083984}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *13, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*36, 1], [*37, 2], [*38, 3], [*39, 0]]
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783380.2923925, length: 0.02834463119506836}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: &46
            - *5
            - *6
            - *7
            - &92 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &93 {slot: B, statement: *13, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: *15, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &47 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &48
            - *40
            - *41
            - &50 [&69 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &51 [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &95 [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &97 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &49 [*11, *44]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783377.8544364, length: 0.06145000457763672}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:gross"], "36"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: *49
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783380.3293583, length: 0.04632091522216797}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:gross"], "36"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10, *43], swaps_workers: false}
            fault: null
            steps: *46
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *40
            - *41
            - *50
            - *51
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *49
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783380.4068544, length: 0.06148505210876465}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:gross"], "36"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  - operations: [[POST /cache_gross_order, POST /cache_gross_order], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &68
        - *52
        - *53
        - *54
        - &72 {slot: B, statement: *55, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *56, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [*40, [{id: *57, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*32, 2], [&75 {id: &62 {actor: B, label: 3576935981, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &70 [*58, &63 {slot: B, request: POST /cache_gross_order, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798783380.482513, length: 0.046706438064575195}
          changes:
          - table: *59
            row: ["3", null, "36"]
            count: 1
          - table: *59
            row: ["4", null, "36"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: &64
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "36"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: B, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *56, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *60
        - {slot: A, statement: *55, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *56, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &65 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &66 [*61, [&82 {id: *62, position: 0, pauses_before: 0, is_uncontended: false}, 1], [*39, 2], [{id: *57, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &67 [*63, *58]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798783380.5371258, length: 0.0386195182800293}
          changes:
          - table: *59
            row: ["5", null, "36"]
            count: 1
          - table: *59
            row: ["6", null, "36"]
            count: 1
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
          steps: *64
          events: *65
          trace: *66
          reached: 0
          exchanges: *67
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783380.703289, length: 0.04540371894836426}
            changes:
            - table: *59
              row: ["10", null, "36"]
              count: 1
            - table: *59
              row: ["9", null, "36"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*57], swaps_workers: false}
            fault: null
            steps: *68
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*40, [*69, 2], [&96 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *70
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783380.5836415, length: 0.11382174491882324}
              changes:
              - table: *59
                row: ["7", null, "36"]
                count: 1
              - table: *59
                row: ["8", null, "36"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [*71, false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &88
        - *5
        - *6
        - *7
        - *54
        - *72
        events: &89 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &90
        - *40
        - *41
        - *73
        - *74
        - [*75, 4]
        reached: 0
        exchanges: &91 [*11, *63]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798783380.8841808, length: 0.03512859344482422}
          changes: [{table: *59, row: ["13", null, "36"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:gross"], "36"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: &84
        - *76
        - *77
        - *78
        - *79
        - *60
        events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace: &86
        - *61
        - *80
        - *81
        - [*82, 3]
        - [*39, 4]
        reached: 0
        exchanges: &87 [*63, *83]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798783380.8440576, length: 0.03313589096069336}
          changes: [{table: *59, row: ["12", null, "36"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:gross"], "36"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *84
          events: *85
          trace: *86
          reached: 0
          exchanges: *87
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783380.9790204, length: 0.02658224105834961}
            changes: [{table: *59, row: ["15", null, "36"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: *91
          endings: *17
          logs: {}
          state:
            clock: {start: 1798783381.0133693, length: 0.03960442543029785}
            changes: [{table: *59, row: ["16", null, "36"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:gross"], "36"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *45
            fault: null
            steps:
            - *5
            - *6
            - *7
            - *92
            - *93
            - *94
            - *72
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *40
            - *41
            - *50
            - *51
            - *95
            - [*96, 6]
            - *97
            reached: 1
            exchanges: *91
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783380.9303093, length: 0.04246377944946289}
              changes: [{table: *59, row: ["14", null, "36"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:gross"], "36"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*43], swaps_workers: false}
            fault: null
            steps:
            - *76
            - *77
            - *78
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *13, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *79
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Ended: B}]
            trace:
            - *61
            - *80
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: [*63, *11]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798783381.0658176, length: 0.043210744857788086}
              changes: [{table: *59, row: ["17", null, "36"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:gross"], "36"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
