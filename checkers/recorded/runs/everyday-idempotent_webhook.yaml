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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /idempotent_webhook], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/idempotent_webhook"
    headers: [[host, !bytes "127.0.0.1:21200"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: SET, text: "SET :1:event:1 \uFFFD \uFFFD. NX EX 600", arguments: [!bytes ":1:event:1", [128, 5, 136, 46], [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:event:1"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &11 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &12 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &13 {Sql: [['INSERT INTO "shop_order" ("key", "price") VALUES (NULL, 30) RETURNING "shop_order"."id"', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &14 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 582624436, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /idempotent_webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'processed'}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &10 {name: shop_order, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: key, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_order, is_view: false}, row: ["1", null, "30"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /idempotent_webhook, POST /idempotent_webhook], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *1
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &21 [&23 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], &24 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &15 {actor: B, label: 582624436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*8, {slot: B, request: POST /idempotent_webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'duplicate'}]
        endings: &16 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798775018.5040743, length: 0.5728030204772949}
          changes: [{table: *10, row: ["3", null, "30"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:event:1"], "\\x8005882e"]]
          expired_keys: []
          ports: &17 [14725, 17377, 23121, 26208, 33287, 34559, 34739, 35371, 35375, 36041, 36425, 36827, 36891, 38265, 39957, 40857, 40913, 42845, 43251, 43605, 46307, 46737]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: {actor: B, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: {actor: B, label: 3576935981, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /idempotent_webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'processed'}, {slot: A, request: POST /idempotent_webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'duplicate'}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798775019.222024, length: 0.88381028175354}
          changes: [{table: *10, row: ["4", null, "30"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:event:1"], "\\x8005882e"]]
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798775021.5244994, length: 0.896430253982544}
            changes: [{table: *10, row: ["6", null, "30"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:event:1"], "\\x8005882e"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*23, *24, [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775020.3080845, length: 0.9789352416992188}
              changes: [{table: *10, row: ["5", null, "30"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:event:1"], "\\x8005882e"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
