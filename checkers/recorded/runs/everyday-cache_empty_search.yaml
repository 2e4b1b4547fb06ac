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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_empty_search], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_empty_search"
    headers: [[host, !bytes "127.0.0.1:17008"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: GET, text: 'GET :1:search:hat', arguments: [!bytes ":1:search:hat"], keys: [[GET, !bytes ":1:search:hat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Sql: [['SELECT "shop_product"."sku" AS "sku" FROM "shop_product" WHERE "shop_product"."sku"::text LIKE ''%hat%''', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [sku], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Redis: {name: SET, text: "SET :1:search:hat \uFFFD ]\uFFFD. EX 600", arguments: [!bytes ":1:search:hat", [128, 5, 93, 148, 46], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:search:hat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 2997212355, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 2867364722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 871723527, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /cache_empty_search, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"results\": [], \"cached\": false}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /cache_empty_search, POST /cache_empty_search], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *1
        - *2
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\uFFFD ]\uFFFD."}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &25 [&27 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], &40 [&28 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&29 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&30 {id: &13 {actor: B, label: 2997212355, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*8, {slot: B, request: POST /cache_empty_search, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"results\": [], \"cached\": true}"}]
        endings: &14 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798783377.449823, length: 0.04554629325866699}
          changes: []
          calls: []
          violation: null
          keys: &15 [[[0, !bytes ":1:search:hat"], "\\x80055d942e"]]
          expired_keys: []
          ports: &16 [13238, 14488, 27803, 29362, 33067, 33441, 33575, 34139, 35377, 35893, 36803, 36879, 36919, 38093, 38329, 39101, 39447, 40155, 40673, 41793, 42819, 46439]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\uFFFD ]\uFFFD."}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &20 [&36 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&37 {id: &41 {actor: B, label: 2867364722, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&38 {id: &42 {actor: B, label: 871723527, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&39 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [&43 {slot: B, request: POST /cache_empty_search, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"results\": [], \"cached\": false}"}, {slot: A, request: POST /cache_empty_search, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"results\": [], \"cached\": true}"}]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798783377.5025642, length: 0.048737287521362305}
          changes: []
          calls: []
          violation: null
          keys: *15
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783377.6603053, length: 0.06435036659240723}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783377.7529354, length: 0.06589269638061523}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.6444328, length: 0.03630352020263672}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.702758, length: 0.036556243896484375}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: &31
          - *1
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\uFFFD ]\uFFFD."}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *3
          events: &32 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &33 [*27, [*28, 2], [*29, 3], [*30, 1]]
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.7546709, length: 0.042223453521728516}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783378.8104036, length: 1.148878574371338}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *26
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783379.9708004, length: 0.03752946853637695}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *34
          - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\uFFFD ]\uFFFD."}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *10, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*36, [*37, 2], [*38, 3], [*39, 1]]
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798783380.022874, length: 0.03697514533996582}
            changes: []
            calls: []
            violation: null
            keys: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &44 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &45
            - *1
            - *2
            - *3
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &47
            - *27
            - *40
            - &49 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &50 [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &48 [*8, *43]
            endings: *14
            logs: {}
            state:
              clock: {start: 1798783377.5648673, length: 0.07854485511779785}
              changes: []
              calls: []
              violation: null
              keys: *15
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *44
            fault: null
            steps: *45
            events: *46
            trace: *47
            reached: 1
            exchanges: *48
            endings: *14
            logs: {}
            state:
              clock: {start: 1798783380.0682766, length: 0.05780935287475586}
              changes: []
              calls: []
              violation: null
              keys: *15
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *42], swaps_workers: false}
            fault: null
            steps: *45
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace:
            - *27
            - *40
            - *49
            - *50
            - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *42, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *48
            endings: *14
            logs: {}
            state:
              clock: {start: 1798783380.140772, length: 0.059230804443359375}
              changes: []
              calls: []
              violation: null
              keys: *15
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
