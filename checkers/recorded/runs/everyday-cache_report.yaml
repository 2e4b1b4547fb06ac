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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_report], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_report"
    headers: [[host, !bytes "127.0.0.1:12816"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Redis: {name: GET, text: 'GET :1:report', arguments: [!bytes ":1:report"], keys: [[GET, !bytes ":1:report"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &12 {Sql: [[SELECT COUNT(*) AS "__count" FROM "shop_product", []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: ["__count"], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &14 {Sql: [[SELECT COUNT(*) AS "__count" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Rows: {columns: ["__count"], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &16 {Redis: {name: SET, text: "SET :1:report \uFFFD \uFFFD        }\uFFFD(\uFFFD pro\u2026 EX 600", arguments: [!bytes ":1:report", [128, 5, 149, 29, 0, 0, 0, 0, 0, 0, 0, 125, 148, 40, 140, 8, 112, 114, 111, 100, 117, 99, 116, 115, 148, 75, 1, 140, 6, 116, 114, 105, 97, 108, 115, 148, 75, 3, 117, 46], [69, 88], !bytes "600"], keys: [[SET, !bytes ":1:report"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 1805503282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 1357023296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &8 {actor: A, label: 3569511418, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &9 {actor: A, label: 2476893454, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&10 {slot: A, request: POST /cache_report, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 1, \"trials\": 3, \"source\": \"database\"}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /cache_report, POST /cache_report], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &28
        - *1
        - *2
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &17 {Value: "\uFFFD \uFFFD        }\uFFFD(\uFFFD pro\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace: &30
        - &47 [&32 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [&33 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &49 [&34 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&36 {id: &18 {actor: B, label: 1805503282, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &31 [*10, {slot: B, request: POST /cache_report, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 1, \"trials\": 3, \"source\": \"cache\"}"}]
        endings: &19 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *11}
        logs: {}
        state:
          clock: {start: 1798776534.3938854, length: 0.09167885780334473}
          changes: []
          calls: []
          violation: null
          keys: &20 [[[0, !bytes ":1:report"], "\\x8005951d000000000000007d94288c0870726f6475637473944b018c06747269616c73944b03752e"]]
          expired_keys: []
          ports: &21 [14588, 15672, 25590, 26576, 33085, 33671, 35629, 36743, 37407, 37955, 37959, 37989, 38923, 40035, 40957, 41741, 42359, 42405, 42567, 43649, 44735, 45859]
          delay_queues: []
          has_unread_keys: false
      - plan: &22 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &40 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace: &25
        - &42 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&43 {id: &50 {actor: B, label: 1357023296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&44 {id: &51 {actor: B, label: 3569511418, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: &52 {actor: B, label: 2476893454, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &26 [&53 {slot: B, request: POST /cache_report, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 1, \"trials\": 3, \"source\": \"database\"}"}, {slot: A, request: POST /cache_report, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"products\": 1, \"trials\": 3, \"source\": \"cache\"}"}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798776534.5028424, length: 0.17821431159973145}
          changes: []
          calls: []
          violation: null
          keys: *20
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776535.10856, length: 0.3298022747039795}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776535.4943504, length: 0.25615382194519043}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776535.887418, length: 0.1820669174194336}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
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
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776536.104773, length: 0.16555213928222656}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: &37
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &38 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: &39
          - [*32, 1]
          - [*33, 2]
          - [*34, 3]
          - [*35, 4]
          - [*36, 0]
          reached: 0
          exchanges: *31
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776536.3331916, length: 0.1271686553955078}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *28
          events: *29
          trace: *30
          reached: 0
          exchanges: *31
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776536.5026536, length: 1.255763292312622}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *37
          events: *38
          trace: *39
          reached: 0
          exchanges: *31
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776537.7967687, length: 0.09165596961975098}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *40
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *17, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *14, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace:
          - *42
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 1]
          reached: 0
          exchanges: *26
          endings: *19
          logs: {}
          state:
            clock: {start: 1798776537.9248872, length: 0.0973367691040039}
            changes: []
            calls: []
            violation: null
            keys: *20
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &54 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &55
            - *1
            - *2
            - *3
            - *4
            - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *14, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *16, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &56 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &57
            - *47
            - *48
            - *49
            - &59 [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &60 [{id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &61 [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: &58 [*10, *53]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798776534.7250443, length: 0.3204374313354492}
              changes: []
              calls: []
              violation: null
              keys: *20
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *54
            fault: null
            steps: *55
            events: *56
            trace: *57
            reached: 1
            exchanges: *58
            endings: *19
            logs: {}
            state:
              clock: {start: 1798776538.0393884, length: 0.11979007720947266}
              changes: []
              calls: []
              violation: null
              keys: *20
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *52], swaps_workers: false}
            fault: null
            steps: *55
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *47
            - *48
            - *49
            - *59
            - *60
            - *61
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 3]
            - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *58
            endings: *19
            logs: {}
            state:
              clock: {start: 1798776538.2368584, length: 0.17164063453674316}
              changes: []
              calls: []
              violation: null
              keys: *20
              expired_keys: []
              ports: *21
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
