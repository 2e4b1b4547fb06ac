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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_guard_record], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_guard_record"
    headers: [[host, !bytes "127.0.0.1:18798"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: GET, text: 'GET :1:refunded', arguments: [!bytes ":1:refunded"], keys: [[GET, !bytes ":1:refunded"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Sql: [['SELECT "shop_product"."id", "shop_product"."sku", "shop_product"."price", "shop_product"."views", "shop_product"."listed" FROM "shop_product" WHERE "shop_product"."sku" = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Redis: {name: SET, text: 'SET :1:refunded 30 EX 600', arguments: [!bytes ":1:refunded", [51, 48], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:refunded"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 1723615643, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 2589813015, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /broken_guard_record, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"refund\": 30}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /broken_guard_record, POST /broken_guard_record], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - *1
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &19 [&21 [&26 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], &35 [&22 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&23 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&24 {id: &13 {actor: B, label: 1723615643, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [*8, {slot: B, request: POST /broken_guard_record, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"error\": \"already refunded\"}"}]
        endings: &14 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798783377.5159335, length: 0.06506657600402832}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:refunded"], "30"]]
          expired_keys: []
          ports: &15 [13268, 13569, 13677, 26434, 32853, 33767, 34495, 34561, 34757, 35059, 35193, 36659, 37699, 40473, 40517, 40835, 41129, 42517, 43261, 43857, 44341, 45077]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[&30 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&31 {id: &36 {actor: B, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&32 {id: &37 {actor: B, label: 2589813015, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&33 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &34 [&38 {slot: B, request: POST /broken_guard_record, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"refund\": 30}"}, {slot: A, request: POST /broken_guard_record, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"error\": \"already refunded\"}"}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798783377.590759, length: 0.0509793758392334}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes ":1:refunded"], "30"]]
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.7494671, length: 0.05382251739501953}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:refunded"], "30"]]
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *1
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &25 {slot: A, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *3
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*21, &27 [*22, 2], &28 [*23, 3], [*24, 1]]
          reached: 0
          exchanges: *20
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.8150854, length: 0.03988170623779297}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:refunded"], "30"]]
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.864967, length: 1.1407899856567383}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:refunded"], "30"]]
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *25
          - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*26, 1], *27, *28, [*24, 0]]
          reached: 0
          exchanges: *20
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783380.014853, length: 0.041466474533081055}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:refunded"], "30"]]
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*30, 1], [*31, 2], [*32, 3], [*33, 0]]
          reached: 0
          exchanges: *34
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783380.0707684, length: 0.033324241638183594}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes ":1:refunded"], "30"]]
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &39 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &40
            - *1
            - *2
            - *3
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &41 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &42
            - *21
            - *35
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &43 [*8, *38]
            endings: *14
            logs: {}
            state:
              clock: {start: 1798783377.65885, length: 0.08854794502258301}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:refunded"], "30"]]
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *39
            fault: null
            steps: *40
            events: *41
            trace: *42
            reached: 1
            exchanges: *43
            endings: *14
            logs: {}
            state:
              clock: {start: 1798783380.1132529, length: 0.05027151107788086}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes ":1:refunded"], "30"]]
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
