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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /import_bulk], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/import_bulk"
    headers: [[host, !bytes "127.0.0.1:14630"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &2 {slot: A, statement: &5 {Sql: [['INSERT INTO "shop_product" ("sku", "price", "views", "listed") SELECT * FROM UNNEST((''{cap,mug,pen}'')::varchar[], (''{30,30,30}''::int4[])::integer[], (''{0,0,0}''::int4[])::integer[], (''{t,t,t}''::bool[])::boolean[]) ON CONFLICT DO NOTHING', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &13 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &6 {Sql: [[SELECT COUNT(*) AS "__count" FROM "shop_product", []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: ["__count"], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 2304357994, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 1357023296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&11 {slot: A, request: POST /import_bulk, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &1
            name: shop_product
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: sku, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}, {name: listed, is_key: false, data_type: "", is_generated: false}]
            quoted: public.shop_product
            is_view: false
          row: ["2", cap, "30", "0", t]
          count: 1
        - table: *1
          row: ["4", pen, "30", "0", t]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /import_bulk, POST /import_bulk], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - *2
        - *3
        - *4
        - &26 {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &14 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &29 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: B, label: 2304357994, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &17 {actor: B, label: 1357023296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &30 [*11, &18 {slot: B, request: POST /import_bulk, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 3}"}]
        endings: &19 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798774915.7225227, length: 0.19044971466064453}
          changes:
          - table: *1
            row: ["10", pen, "30", "0", t]
            count: 1
          - table: *1
            row: ["8", cap, "30", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [17446, 20600, 25621, 27554, 34073, 35527, 35753, 35845, 36309, 36741, 37607, 38267, 38813, 40849, 41227, 42013, 42713, 43141, 44095, 44875, 45003, 46359]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &24
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [*18, *11]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798774915.9459026, length: 0.17725777626037598}
          changes:
          - table: *1
            row: ["14", cap, "30", "0", t]
            count: 1
          - table: *1
            row: ["16", pen, "30", "0", t]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *19
          logs: {}
          state:
            clock: {start: 1798774916.3934515, length: 0.21977925300598145}
            changes:
            - table: *1
              row: ["26", cap, "30", "0", t]
              count: 1
            - table: *1
              row: ["28", pen, "30", "0", t]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *2
            - *3
            - *26
            - *4
            - *27
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *29
            - [&33 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798774916.164556, length: 0.20042777061462402}
              changes:
              - table: *1
                row: ["20", cap, "30", "0", t]
                count: 1
              - table: *1
                row: ["22", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *29
            - *32
            - [*33, 3]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798774916.6663067, length: 0.20767593383789062}
              changes:
              - table: *1
                row: ["32", cap, "30", "0", t]
                count: 1
              - table: *1
                row: ["34", pen, "30", "0", t]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
