Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording:
    requests: 2
    writing: 2
    merged: 0
    filtered: 0
    checked: &130 ['POST /withdraw/releasing/* [variant a0fc5]', 'POST /withdraw/releasing/* [variant 3f818]']
    left_out: []
    expired: []
    invalid_pairs: 0
    unraced_pairs: [{requests: [POST /withdraw/releasing/* (refused), 'POST /withdraw/releasing/* [variant a0fc5]'], is_gap: false}]
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/withdraw/releasing/10"
    headers: &1 [[host, !bytes "127.0.0.1:23244"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3d5bdf2575b541c9b39\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3d5bdf2575b541c9b39939aa44963f3a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &3 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &9 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3d5bdf2575b541c9b39\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3d5bdf2575b541c9b39939aa44963f3a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &24 [&4 [{id: &10 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &5 [{id: &11 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &12 {actor: A, label: 4174854461, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [&6 {id: &13 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &25 [&14 {slot: A, request: POST /withdraw/releasing/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &26 [{key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/withdraw/releasing/5000"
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
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 84efc664b8e249f48c0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "84efc664b8e249f48c089be8052ea78b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &45 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 84efc664b8e249f48c0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "84efc664b8e249f48c089be8052ea78b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &89 [*4, *5, [*6, 2]]
      reached: 0
      exchanges: &90 [&77 {slot: A, request: POST /withdraw/releasing/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: &29 [['POST /withdraw/releasing/* [variant a0fc5]', 'POST /withdraw/releasing/* [variant a0fc5]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &30
      - plan: &32 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b8a7cdc49eff487f93f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b8a7cdc49eff487f93ff5426ab58ff64', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b8a7cdc49eff487f93f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b8a7cdc49eff487f93ff5426ab58ff64'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 814c6c3021ce4d9a8b5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "814c6c3021ce4d9a8b55b4c989f5550c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 814c6c3021ce4d9a8b5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "814c6c3021ce4d9a8b55b4c989f5550c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &36
        - &27 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &132 [&73 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &133 [&74 {id: &16 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &134 [&75 {id: &17 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&106 {id: &18 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&76 {id: &19 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [*14, &20 {slot: B, request: POST /withdraw/releasing/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &21 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798982449.9073737, length: 0.07130098342895508}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &23 [19340, 25288, 26468, 29015, 36597, 36981, 38209, 38301, 38773, 38977, 39175, 42139, 42291, 42295, 42517, 42963, 43953, 44095, 44593, 44863, 45161, 46675]
          delay_queues: []
          has_unread_keys: false
      - plan: &79 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1141da6b8e364540bf0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1141da6b8e364540bf0980fced6897af", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &136 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1141da6b8e364540bf0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1141da6b8e364540bf0980fced6897af"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 328795fbf7f142bbb7e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "328795fbf7f142bbb7e5002de76b3860", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &80 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 328795fbf7f142bbb7e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "328795fbf7f142bbb7e5002de76b3860"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &81 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &82 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &108 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &109 [&83 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &110 [&84 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &111 [&85 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&140 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&86 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*20, *14]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798982450.0088515, length: 0.13577675819396973}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *22
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &31
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 55ae6d977a5744fab80\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "55ae6d977a5744fab80e26e1b0f62eb9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 55ae6d977a5744fab80\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "55ae6d977a5744fab80e26e1b0f62eb9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *24
          reached: 0
          exchanges: *25
          endings: {A: *15}
          logs: {}
          state:
            clock: {start: 1798982450.32154, length: 0.05113029479980469}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *26
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &52 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5a9a7a17875d4162890\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5a9a7a17875d4162890d50ada41a8660", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock cf0fdf4f41d846e0aec\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cf0fdf4f41d846e0aec4ec75691c9a24', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5a9a7a17875d4162890\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5a9a7a17875d4162890d50ada41a8660"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &67 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &68
            - *27
            - *28
            - &56 [&40 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &60 [&41 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &42 [&48 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &43 [*14, &116 {slot: B, request: POST /withdraw/releasing/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &44 {A: *15, B: &78 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798982450.220292, length: 0.07529473304748535}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *26
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *29
      baseline:
        serial: *30
        order_varies: false
        entries:
        - *31
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: &93 {plan: *32, conditions: &38 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7ed49b48b4224afbbb3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7ed49b48b4224afbbb3d838b47bd9e26", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7ed49b48b4224afbbb3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7ed49b48b4224afbbb3d838b47bd9e26"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 123ad10da6484460a50\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "123ad10da6484460a50807f6bc29818f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 123ad10da6484460a50\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "123ad10da6484460a50807f6bc29818f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798982452.4523966, length: 0.26544976234436035}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89989}]], [[{Expiring: 89976}], [{Expiring: 89964}]], [[{Expiring: 89932}], [Absent]], [[Absent], [{Expiring: 89973}]], [[{Expiring: 89962}], [{Expiring: 89950}]], [[{Expiring: 89937}], [{Expiring: 89920}]], [[{Expiring: 89912}], [Absent]]]
            has_references: false
          - trial: &97 {plan: &39 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 320d55c0a78d48469d9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "320d55c0a78d48469d9d3466edeb174c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6c198d5855914d78a81\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6c198d5855914d78a81b23efa5d50cea", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 320d55c0a78d48469d9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "320d55c0a78d48469d9d3466edeb174c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *27
                - &46 [*40, 2]
                - &47 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*41, 3]
                - *42
                reached: 1
                exchanges: *43
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798982452.7447612, length: 0.10684752464294434}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89982}], [{Expiring: 89976}]], [[{Expiring: 89957}], [{Expiring: 89957}]], [[{Expiring: 89953}], [{Expiring: 89948}]], [[{Expiring: 89937}], [Absent]]]
            has_references: false
          - trial: &98 {plan: *39, conditions: &49 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3f2703394d18485da26\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3f2703394d18485da2604ee9139a1aab", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dd468e10243d47ee861\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dd468e10243d47ee8619110da5081858', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &55 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dd468e10243d47ee861\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dd468e10243d47ee8619110da5081858'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3f2703394d18485da26\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3f2703394d18485da2604ee9139a1aab"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *46
                - &99 [&57 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&58 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - &152 [&59 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *47
                - [*41, 6]
                - &61 [*48, 7]
                reached: 1
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798982452.8746037, length: 0.16285085678100586}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89993}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89993}], [{Expiring: 89989}]], [[{Expiring: 89986}], [{Expiring: 89977}]], [[{Expiring: 89968}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &100 {plan: &50 {order: [A, B], pauses: [*13, *17], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 90892f20138642fa89b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "90892f20138642fa89bda49a2ac2f805", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 90892f20138642fa89b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "90892f20138642fa89bda49a2ac2f805"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8ab9c3244d894714b17\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8ab9c3244d894714b17f9dd1d4dcb332", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8ab9c3244d894714b17\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8ab9c3244d894714b17f9dd1d4dcb332"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *51
                - [*40, 4]
                - [&64 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&101 {id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&65 {id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &66 [&102 {id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798982453.062552, length: 0.19826912879943848}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89985}], [{Expiring: 89984}]], [[{Expiring: 89973}], [{Expiring: 89963}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89989}]], [[{Expiring: 89969}], [{Expiring: 89965}]], [[{Expiring: 89961}], [{Expiring: 89951}]], [[{Expiring: 89945}], [Absent]]]
            has_references: false
          - trial: &151 {plan: *52, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2608d4856618474f8d3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2608d4856618474f8d3daf99887268ca", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *53
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 039dea8b74d548ecb85\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "039dea8b74d548ecb85d1a8a8f5ef4e9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - *55
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 039dea8b74d548ecb85\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "039dea8b74d548ecb85d1a8a8f5ef4e9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2608d4856618474f8d3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2608d4856618474f8d3daf99887268ca"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *28
                - *56
                - &63 [*57, 4]
                - [*58, 5]
                - [*59, 6]
                - *60
                - *61
                reached: 1
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798982453.8326788, length: 0.12446904182434082}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89995}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89982}], [{Expiring: 89981}]], [[{Expiring: 89976}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &62 {order: [A, B], pauses: [*12, *18], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e369e9cfd92046f98da\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e369e9cfd92046f98da3625179d7e684', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3fabd3f874934c5fbf8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3fabd3f874934c5fbf820cb2b87e6a59", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - *34
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e369e9cfd92046f98da\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e369e9cfd92046f98da3625179d7e684'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3fabd3f874934c5fbf8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3fabd3f874934c5fbf820cb2b87e6a59"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *56
                - *63
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*64, 6]
                - [*65, 5]
                - *66
                reached: 2
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798982453.9814436, length: 0.13724517822265625}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89992}], [{Expiring: 89992}]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89990}], [{Expiring: 89987}]], [[{Expiring: 89982}], [{Expiring: 89975}]], [[{Expiring: 89970}], [{Expiring: 89969}]], [[{Expiring: 89940}], [{Expiring: 89930}]], [[{Expiring: 89924}], [Absent]]]
            has_references: false
          - trial: {plan: *52, conditions: &69 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4c365cb5ad7e439a9a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4c365cb5ad7e439a9a5023c1882a1858", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 499aeda1c8b8432eb26\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "499aeda1c8b8432eb26b85bfffdcdd4d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4c365cb5ad7e439a9a5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4c365cb5ad7e439a9a5023c1882a1858"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *43
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798982455.345178, length: 0.06755375862121582}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89997}], [{Expiring: 89997}]], [[{Expiring: 89973}], [{Expiring: 89972}]], [[{Expiring: 89962}], [{Expiring: 89960}]], [[{Expiring: 89958}], [Absent]]]
            has_references: false
          - trial: {plan: *52, conditions: &70 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4a5684c9720a4d0980f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4a5684c9720a4d0980fc084362f0a6d6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d07d49aae3834f50bd3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd07d49aae3834f50bd3578c6a97bbd07', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4a5684c9720a4d0980f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4a5684c9720a4d0980fc084362f0a6d6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: &71
                - *14
                - slot: B
                  request: POST /withdraw/releasing/10
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: *44
                logs:
                  B: "[2027-01-03 13:20:55,497] ERROR in app: Exception on /withdraw/releasing/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [03/Jan/2027 13:20:55] \"\e[35m\e[1mPOST /withdraw/releasing/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798982455.432804, length: 0.3033866882324219}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89985}], [{Expiring: 89985}]], [[{Expiring: 89949}], [{Expiring: 89949}]], [[{Expiring: 89887}], [{Expiring: 89884}]], [[{Expiring: 89879}], [Absent]]]
            has_references: false
          - trial: {plan: *52, conditions: &72 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bbeb583ff8cb4121b48\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bbeb583ff8cb4121b4876fc0cd974e0c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 240e5312a3424be4b2a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "240e5312a3424be4b2a5e8abbce537e9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock bbeb583ff8cb4121b48\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'bbeb583ff8cb4121b4876fc0cd974e0c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *71
                endings: *44
                logs:
                  B: "[2027-01-03 13:20:55,988] ERROR in app: Exception on /withdraw/releasing/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 40, in read_response\n    result = self._read_response(\n             ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 65, in _read_response\n    raw = self._buffer.readline(timeout=timeout)\n          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 117, in readline\n    self._read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 67, in _read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [03/Jan/2027 13:20:55] \"\e[35m\e[1mPOST /withdraw/releasing/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798982455.7858014, length: 0.49326252937316895}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89965}], [{Expiring: 89952}]], [[{Expiring: 89881}], [{Expiring: 89851}]], [[{Expiring: 89774}], [{Expiring: 89761}]], [[{Expiring: 89741}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*10, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 69, function: withdraw, is_package: false}]]], naming_table: []}}
        failure: null
  - operations: &91 [['POST /withdraw/releasing/* [variant 3f818]', 'POST /withdraw/releasing/* [variant 3f818]'], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence: &92
      serial:
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 783077349a45419a8ea\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "783077349a45419a8ea22b4971b68d6e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *45
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 783077349a45419a8ea\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "783077349a45419a8ea22b4971b68d6e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0727427f95f84a66983\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0727427f95f84a66983dec96252468bc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0727427f95f84a66983\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0727427f95f84a66983dec96252468bc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &94 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &95
        - *27
        - *28
        - &103 [*73, 2]
        - &104 [*74, 3]
        - &105 [*75, 4]
        - [*76, 5]
        reached: 0
        exchanges: &96 [*77, &87 {slot: B, request: POST /withdraw/releasing/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}]
        endings: &88 {A: *78, B: *78}
        logs: {}
        state:
          clock: {start: 1798982450.6207688, length: 0.07201671600341797}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a19abb3564514b729fa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a19abb3564514b729fa40113f7f670fd', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &107 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a19abb3564514b729fa\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a19abb3564514b729fa40113f7f670fd'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock fd359fbe7ea444a584f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fd359fbe7ea444a584fbb32babaff97d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *80
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fd359fbe7ea444a584f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fd359fbe7ea444a584fbb32babaff97d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *81
        - *82
        - &137 [*83, 2]
        - &138 [*84, 3]
        - &139 [*85, 4]
        - [*86, 5]
        reached: 0
        exchanges: [*87, *77]
        endings: *88
        logs: {}
        state:
          clock: {start: 1798982450.7076051, length: 0.09265828132629395}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c87e7f2c5ce14571954\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c87e7f2c5ce145719541f2f43ab79f6b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c87e7f2c5ce14571954\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c87e7f2c5ce145719541f2f43ab79f6b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &114 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *89
          reached: 0
          exchanges: *90
          endings: &115 {A: *78}
          logs: {}
          state:
            clock: {start: 1798982450.8412724, length: 0.051372528076171875}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
    follow_ups: []
    locks:
    - operations: *91
      baseline: *92
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          runs:
          - trial: *93
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ed5d925d0b5d4c62819\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ed5d925d0b5d4c62819cad684958aadb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ed5d925d0b5d4c62819\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ed5d925d0b5d4c62819cad684958aadb'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4af28dee35ba45e4a64\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4af28dee35ba45e4a642d57fdd14ea6b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4af28dee35ba45e4a64\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4af28dee35ba45e4a642d57fdd14ea6b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *94
                trace: *95
                reached: 0
                exchanges: *96
                endings: *88
                logs: {}
                state:
                  clock: {start: 1798982453.305122, length: 0.1537036895751953}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89990}], [{Expiring: 89990}]], [[{Expiring: 89980}], [Absent]], [[Absent], [{Expiring: 89992}]], [[{Expiring: 89980}], [{Expiring: 89980}]], [[{Expiring: 89972}], [Absent]]]
            has_references: false
          - trial: *97
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b86f6a5e253b44f7b22\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b86f6a5e253b44f7b2264c5bfda0e9c1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bef18d34a9714eb7a4b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bef18d34a9714eb7a4b44a6cbbdad133', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b86f6a5e253b44f7b22\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b86f6a5e253b44f7b2264c5bfda0e9c1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
                trace: [*27, *46, *47, [*48, 3]]
                reached: 1
                exchanges: [*77, {slot: B, request: POST /withdraw/releasing/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: *88
                logs: {}
                state:
                  clock: {start: 1798982453.4767015, length: 0.08915281295776367}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *38, states: [[[Absent], [{Expiring: 89999}]], &150 [[{Expiring: 89980}], [{Expiring: 89975}]], [[{Expiring: 89964}], [{Expiring: 89960}]], [[{Expiring: 89948}], [Absent]]]}
            has_references: false
          - trial: *98
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 96bd4fd19de34e5a880\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "96bd4fd19de34e5a8801e109eec75c27", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e3ca545a72c148188d7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e3ca545a72c148188d7f2a0a9eaeb5c0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e3ca545a72c148188d7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e3ca545a72c148188d7f2a0a9eaeb5c0'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 96bd4fd19de34e5a880\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "96bd4fd19de34e5a8801e109eec75c27"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
                trace:
                - *27
                - *46
                - *99
                - [*59, 4]
                - *47
                - [*48, 5]
                reached: 1
                exchanges: *96
                endings: *88
                logs: {}
                state:
                  clock: {start: 1798982453.5806084, length: 0.11709856986999512}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89995}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[{Expiring: 89972}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *100
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c5cafe30dbc9470c962\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c5cafe30dbc9470c962cd7d81447916f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c5cafe30dbc9470c962\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c5cafe30dbc9470c962cd7d81447916f'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c6097e1267594555889\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c6097e126759455588977bb7705bb2f1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c6097e1267594555889\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c6097e126759455588977bb7705bb2f1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
                trace:
                - *27
                - *28
                - *56
                - [*64, 2]
                - [*101, 4]
                - [*102, 5]
                reached: 2
                exchanges: *96
                endings: *88
                logs: {}
                state:
                  clock: {start: 1798982453.7130396, length: 0.09367990493774414}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89993}], [{Expiring: 89993}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89989}], [{Expiring: 89986}]], [[{Expiring: 89976}], [{Expiring: 89972}]], [[{Expiring: 89955}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: &117 [['POST /withdraw/releasing/* [variant 3f818]', 'POST /withdraw/releasing/* [variant a0fc5]'], false]
    progress: &131 {coverage: {run: [1, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &118
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock efba9648cb41426cb96\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'efba9648cb41426cb9621f6b8b296f19', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *45
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock efba9648cb41426cb96\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'efba9648cb41426cb9621f6b8b296f19'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 32b56270bd7448828a2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "32b56270bd7448828a2e1e4d70c9b06f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 32b56270bd7448828a2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "32b56270bd7448828a2e1e4d70c9b06f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &120 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &121
        - *27
        - *28
        - *103
        - *104
        - *105
        - [*106, 5]
        - &135 [*76, 6]
        reached: 0
        exchanges: &122 [*77, *20]
        endings: &112 {A: *78, B: *15}
        logs: {}
        state:
          clock: {start: 1798982451.0689874, length: 0.10307145118713379}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &113 [{key: [0, !bytes 'balance'], old: "90", new: "80", has_ttl: false}]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6d7d04ada8b1456a90b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6d7d04ada8b1456a90bc665e1dfebdae", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *107
        - &124 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6d7d04ada8b1456a90b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6d7d04ada8b1456a90bc665e1dfebdae"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 19e9bfb493404342b18\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "19e9bfb493404342b18560970e7410bf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &125 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 19e9bfb493404342b18\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "19e9bfb493404342b18560970e7410bf"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &126 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &127
        - *81
        - *82
        - *108
        - *109
        - *110
        - *111
        - &141 [*86, 6]
        reached: 0
        exchanges: &128 [*20, *77]
        endings: *112
        logs: {}
        state:
          clock: {start: 1798982450.923032, length: 0.12162089347839355}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *113
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &119
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 17b6291655414b6c8fa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "17b6291655414b6c8faf8c6944a095cd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 17b6291655414b6c8fa\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "17b6291655414b6c8faf8c6944a095cd"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *114
          trace: *89
          reached: 0
          exchanges: *90
          endings: *115
          logs: {}
          state:
            clock: {start: 1798982451.2967136, length: 0.03946709632873535}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9d771cc4aa334408939\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9d771cc4aa3344089390dce99c897783", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *45
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9d771cc4aa334408939\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9d771cc4aa3344089390dce99c897783"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8f06bda809d0494a854\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8f06bda809d0494a8544c0399eb76b7c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*27, *28, *56, [*48, 2]]
            reached: 1
            exchanges: [*77, *116]
            endings: *88
            logs: {}
            state:
              clock: {start: 1798982451.2082133, length: 0.06948614120483398}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *117
      baseline: &123
        serial: *118
        order_varies: false
        entries:
        - *119
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *93
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9c04871a08f84442ab3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9c04871a08f84442ab38024c56b207e9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *45
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9c04871a08f84442ab3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9c04871a08f84442ab38024c56b207e9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b53efbddb5ab45bca26\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b53efbddb5ab45bca268aeeb5e88d70c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b53efbddb5ab45bca26\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b53efbddb5ab45bca268aeeb5e88d70c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *120
                trace: *121
                reached: 0
                exchanges: *122
                endings: *112
                logs: {}
                state:
                  clock: {start: 1798982454.2487311, length: 0.18862652778625488}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *113
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89982}], [{Expiring: 89982}]], [[{Expiring: 89974}], [Absent]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89988}], [{Expiring: 89988}]], [[{Expiring: 89981}], [{Expiring: 89981}]], [[{Expiring: 89973}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
    - operations: *117
      baseline: *123
      evidence:
        study:
          holder: B
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: &154 {plan: *79, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7787c77cafcc4fe182b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7787c77cafcc4fe182bebf30da448f85", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *107
                - *124
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7787c77cafcc4fe182b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7787c77cafcc4fe182bebf30da448f85"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 072c1455720147f2ad0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "072c1455720147f2ad087f835108261b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *125
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 072c1455720147f2ad0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "072c1455720147f2ad087f835108261b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *126
                trace: *127
                reached: 0
                exchanges: *128
                endings: *112
                logs: {}
                state:
                  clock: {start: 1798982454.4741414, length: 0.1674811840057373}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *113
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89987}], [{Expiring: 89985}]], [[{Expiring: 89978}], [{Expiring: 89961}]], [[{Expiring: 89956}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89981}], [Absent]]]
            has_references: false
          - trial: {plan: &129 {order: [B, A], pauses: [*18], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *129
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9a47a74e6cc146d287a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9a47a74e6cc146d287ad2aa0d5114253", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *107
                - *124
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 35845abd2f354452bf0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "35845abd2f354452bf04d6e98decf0ad", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *80
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 35845abd2f354452bf0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "35845abd2f354452bf04d6e98decf0ad"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9a47a74e6cc146d287a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9a47a74e6cc146d287ad2aa0d5114253"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Ended: B}]
                trace:
                - *81
                - *82
                - &142 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - [&143 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                reached: 1
                exchanges: *128
                endings: *112
                logs: {}
                state:
                  clock: {start: 1798982454.6696017, length: 0.14726734161376953}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *113
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89994}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89991}]], [[{Expiring: 89985}], [{Expiring: 89981}]], [[{Expiring: 89971}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: &144 [*130, false]
    progress: *131
    background_tables: []
    evidence:
      serial: &145
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 64a9fe359f6243c8970\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "64a9fe359f6243c8970781b192bb88bf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 64a9fe359f6243c8970\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "64a9fe359f6243c8970781b192bb88bf"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 09f46b8074014a32bd2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "09f46b8074014a32bd201de381bae606", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 09f46b8074014a32bd2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "09f46b8074014a32bd201de381bae606"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &147 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &148
        - *27
        - *28
        - *51
        - *132
        - *133
        - *134
        - *135
        reached: 0
        exchanges: &149 [*14, *87]
        endings: *44
        logs: {}
        state:
          clock: {start: 1798982451.6473508, length: 0.1485297679901123}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *26
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 723f944f5db04cebbef\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "723f944f5db04cebbef107b1c6d4dc55", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *136
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 723f944f5db04cebbef\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "723f944f5db04cebbef107b1c6d4dc55"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock cff4bc84befe4e9ea13\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cff4bc84befe4e9ea1351baa57557e6b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &155 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &156 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cff4bc84befe4e9ea13\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cff4bc84befe4e9ea1351baa57557e6b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &157 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &158
        - *81
        - *82
        - *137
        - *138
        - *139
        - [*140, 5]
        - *141
        reached: 0
        exchanges: &159 [*87, *14]
        endings: *44
        logs: {}
        state:
          clock: {start: 1798982451.508397, length: 0.09279131889343262}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *26
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &146
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d9b082dfb6004706bab\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd9b082dfb6004706babbf5b881c61119', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *136
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d9b082dfb6004706bab\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd9b082dfb6004706babbf5b881c61119'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: [[{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: [*87]
          endings: {B: *78}
          logs: {}
          state:
            clock: {start: 1798982452.0521803, length: 0.09267878532409668}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: []
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6f53b266ab384703ba0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6f53b266ab384703ba0564870ecdfc6f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *136
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6f53b266ab384703ba0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6f53b266ab384703ba0564870ecdfc6f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b472b382dbd54a09a35\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b472b382dbd54a09a356a7d48a31bea4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*81, *82, *142, [*143, 2]]
            reached: 1
            exchanges: [*87, {slot: A, request: POST /withdraw/releasing/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: *88
            logs: {}
            state:
              clock: {start: 1798982451.8622134, length: 0.12286186218261719}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *144
      baseline: &153
        serial: *145
        order_varies: false
        entries:
        - *146
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *93
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2b2c2bee3dfd4570885\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2b2c2bee3dfd4570885cce118ec6d68b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2b2c2bee3dfd4570885\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2b2c2bee3dfd4570885cce118ec6d68b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2553cd56303b48ddb9a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2553cd56303b48ddb9a5712f4c7ad778", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2553cd56303b48ddb9a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2553cd56303b48ddb9a5712f4c7ad778"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *147
                trace: *148
                reached: 0
                exchanges: *149
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798982454.899261, length: 0.12331986427307129}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89994}], [{Expiring: 89987}]], *150, [[{Expiring: 89968}], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89999}], [{Expiring: 89998}]], [[{Expiring: 89996}], [Absent]]]
            has_references: false
          - trial: *151
            run:
              Ok:
                plan: *52
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 83a3a34d8f434c34ae8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "83a3a34d8f434c34ae852b11d4f841a3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b6dfb2187afa491b89b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b6dfb2187afa491b89b7c47dd45448b7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b6dfb2187afa491b89b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b6dfb2187afa491b89b7c47dd45448b7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 83a3a34d8f434c34ae8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "83a3a34d8f434c34ae852b11d4f841a3"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
                trace:
                - *27
                - *28
                - *56
                - *63
                - *152
                - *60
                - [*48, 6]
                reached: 1
                exchanges: *149
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798982455.0483925, length: 0.14092516899108887}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89984}], [{Expiring: 89984}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89991}]], [[{Expiring: 89978}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
    - operations: *144
      baseline: *153
      evidence:
        study:
          holder: B
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *154
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d1b2ce4529e04b1497f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd1b2ce4529e04b1497fcbc40a071b3a2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *136
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d1b2ce4529e04b1497f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd1b2ce4529e04b1497fcbc40a071b3a2'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3de3ba4ad9f8410a9f6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3de3ba4ad9f8410a9f6786b18a85c19e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *155
                - *156
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3de3ba4ad9f8410a9f6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3de3ba4ad9f8410a9f6786b18a85c19e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *157
                trace: *158
                reached: 0
                exchanges: *159
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798982455.2438278, length: 0.07315754890441895}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *26
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89988}], [{Expiring: 89986}]], [[{Expiring: 89980}], [Absent]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89994}], [{Expiring: 89993}]], [[{Expiring: 89989}], [{Expiring: 89989}]], [[{Expiring: 89985}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
