Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording:
    requests: 2
    writing: 2
    merged: 0
    filtered: 0
    checked: &112 ['POST /withdraw/leaking/* [variant a0fc5]', 'POST /withdraw/leaking/* [variant 63ed5]']
    left_out: []
    expired: []
    invalid_pairs: 0
    unraced_pairs: [{requests: [POST /withdraw/leaking/* (refused), 'POST /withdraw/leaking/* [variant a0fc5]'], is_gap: false}]
    unreached_pairs: 0
    background_tables: []
    failure: null
  requests:
  - method: POST
    uri: "/withdraw/leaking/10"
    headers: &1 [[host, !bytes "127.0.0.1:23696"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3bc1ffb1128d4858948\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3bc1ffb1128d4858948a9ede063958d5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &3 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &8 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3bc1ffb1128d4858948\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3bc1ffb1128d4858948a9ede063958d5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &23 [&4 [{id: &9 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &5 [{id: &10 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 4174854461, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &12 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &24 [&13 {slot: A, request: POST /withdraw/leaking/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &25 [&118 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/withdraw/leaking/5000"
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
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0ab582df345a4269b5c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0ab582df345a4269b5c642ae929053d9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &44 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*4, *5]
      reached: 0
      exchanges: [&74 {slot: A, request: POST /withdraw/leaking/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "0ab582df345a4269b5c642ae929053d9", has_ttl: true}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: &28 [['POST /withdraw/leaking/* [variant a0fc5]', 'POST /withdraw/leaking/* [variant a0fc5]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &29
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ad28b4c7ea9f4141a93\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ad28b4c7ea9f4141a93d26ab8232e217', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ad28b4c7ea9f4141a93\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ad28b4c7ea9f4141a93d26ab8232e217'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 17a4c0a0c326407a86c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "17a4c0a0c326407a86cdcd5f303fa23b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 17a4c0a0c326407a86c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "17a4c0a0c326407a86cdcd5f303fa23b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &35
        - &26 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &114 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &115 [&73 {id: &15 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &116 [{id: &16 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &17 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &18 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &36 [*13, &19 {slot: B, request: POST /withdraw/leaking/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &20 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798982449.3652098, length: 0.07572293281555176}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &21 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &22 [14668, 16549, 27729, 28888, 33979, 34215, 34647, 34689, 36307, 38335, 38419, 40649, 41959, 42001, 42877, 43669, 43927, 44183, 44779, 45111, 45637, 45735]
          delay_queues: []
          has_unread_keys: false
      - plan: &76 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1d74f961102d4dc5a8b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1d74f961102d4dc5a8b656c6891c5c3f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &119 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1d74f961102d4dc5a8b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1d74f961102d4dc5a8b656c6891c5c3f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock dcf6c8ef1bc94f0d8fb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dcf6c8ef1bc94f0d8fb3060b5243acc7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &108 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dcf6c8ef1bc94f0d8fb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dcf6c8ef1bc94f0d8fb3060b5243acc7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &77 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &91 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &92 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &93 [&79 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &94 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*19, *13]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798982449.4844475, length: 0.10413217544555664}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *21
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &30
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1743cc037ffe4895a6e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1743cc037ffe4895a6ed8da30aec93f5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *6
          - *7
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1743cc037ffe4895a6e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1743cc037ffe4895a6ed8da30aec93f5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &122 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *23
          reached: 0
          exchanges: *24
          endings: &123 {A: *14}
          logs: {}
          state:
            clock: {start: 1798982449.7513223, length: 0.06139349937438965}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *25
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 52531f34fa9a4729a29\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "52531f34fa9a4729a29f61dd01fb5ff5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 365b6f9bea334c72a43\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "365b6f9bea334c72a437efbd53a03273", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 52531f34fa9a4729a29\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "52531f34fa9a4729a29f61dd01fb5ff5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &67 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &68
            - *26
            - *27
            - &55 [&39 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &59 [&40 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &41 [&47 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &42 [*13, &89 {slot: B, request: POST /withdraw/leaking/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &43 {A: *14, B: &75 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798982449.6404595, length: 0.0898900032043457}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *25
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *28
      baseline:
        serial: *29
        order_varies: false
        entries:
        - *30
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: &87 {plan: *31, conditions: &37 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 26100bfbfb884091919\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "26100bfbfb88409191916cf73542cf23", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 26100bfbfb884091919\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "26100bfbfb88409191916cf73542cf23"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2af719aef19e40d1bf9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2af719aef19e40d1bf979d481d64b87d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2af719aef19e40d1bf9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2af719aef19e40d1bf979d481d64b87d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *34
                trace: *35
                reached: 0
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798982451.6129208, length: 0.27851414680480957}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[{Expiring: 89978}], [{Expiring: 89976}]], [[{Expiring: 89962}], [Absent]], [[Absent], [{Expiring: 89989}]], [[{Expiring: 89977}], [{Expiring: 89959}]], [[{Expiring: 89953}], [{Expiring: 89941}]], [[{Expiring: 89913}], [Absent]]]
            has_references: false
          - trial: {plan: &38 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *38
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock df475e2feaf84fbba98\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'df475e2feaf84fbba98c03c7a2d0fff6', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1c7f0e0327dc4bd5b4d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1c7f0e0327dc4bd5b4d597e5a4065e5c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock df475e2feaf84fbba98\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'df475e2feaf84fbba98c03c7a2d0fff6'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *26
                - &45 [*39, 2]
                - &46 [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*40, 3]
                - *41
                reached: 1
                exchanges: *42
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798982451.9655373, length: 0.2525806427001953}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *25
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89984}]], [[{Expiring: 89940}], [{Expiring: 89919}]], [[{Expiring: 89886}], [{Expiring: 89856}]], [[{Expiring: 89844}], [{Expiring: 89835}]], [[{Expiring: 89816}], [Absent]]]
            has_references: false
          - trial: {plan: *38, conditions: &48 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *38
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock cbbe92fe266044e796e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cbbe92fe266044e796e86a858faf4a3c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *44
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8da93ac07eff4aedb57\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8da93ac07eff4aedb57f4e544531f6a5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8da93ac07eff4aedb57\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8da93ac07eff4aedb57f4e544531f6a5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &52 {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock cbbe92fe266044e796e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'cbbe92fe266044e796e86a858faf4a3c'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *26
                - *45
                - [&56 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&57 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&58 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *46
                - [*40, 6]
                - &60 [*47, 7]
                reached: 1
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798982452.3045878, length: 0.3427848815917969}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89993}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89983}]], [[{Expiring: 89960}], [{Expiring: 89939}]], [[{Expiring: 89926}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*12, *16], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 71d5ebc1c3d642808d8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "71d5ebc1c3d642808d8cce65f18371fc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 71d5ebc1c3d642808d8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "71d5ebc1c3d642808d8cce65f18371fc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dd36da3e2c8e43fca0a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dd36da3e2c8e43fca0a36e04c27039ad', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dd36da3e2c8e43fca0a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dd36da3e2c8e43fca0a36e04c27039ad'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *26
                - *27
                - *50
                - [*39, 4]
                - [&63 {id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&64 {id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &65 [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798982452.7305927, length: 0.3075907230377197}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89987}]], [[{Expiring: 89972}], [{Expiring: 89963}]], [[{Expiring: 89952}], [{Expiring: 89932}]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89976}], [{Expiring: 89959}]], [[{Expiring: 89944}], [{Expiring: 89930}]], [[{Expiring: 89920}], [{Expiring: 89898}]], [[{Expiring: 89888}], [Absent]]]
            has_references: false
          - trial: &131 {plan: *51, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 428fbfe5450d45dcb2e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "428fbfe5450d45dcb2e36c6628708355", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *52
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock be30797c78934247a80\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'be30797c78934247a80c0b9732c12b1f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock be30797c78934247a80\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'be30797c78934247a80c0b9732c12b1f'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 428fbfe5450d45dcb2e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "428fbfe5450d45dcb2e36c6628708355"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *26
                - *27
                - *55
                - &62 [*56, 4]
                - [*57, 5]
                - [*58, 6]
                - *59
                - *60
                reached: 1
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798982453.256105, length: 0.1969144344329834}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89991}]], &66 [[{Expiring: 89977}], [{Expiring: 89973}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89976}], [{Expiring: 89971}]], [[{Expiring: 89960}], [{Expiring: 89956}]], [[{Expiring: 89949}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*11, *17], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ec095eaa01764a63a28\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ec095eaa01764a63a28c186841f92e0d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 229aac0ae85943bf898\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "229aac0ae85943bf8980ccff826899e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ec095eaa01764a63a28\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ec095eaa01764a63a28c186841f92e0d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 229aac0ae85943bf898\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "229aac0ae85943bf8980ccff826899e5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *26
                - *27
                - *55
                - *62
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*63, 6]
                - [*64, 5]
                - *65
                reached: 2
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798982453.489158, length: 0.23957562446594238}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89988}]], [[{Expiring: 89976}], [{Expiring: 89970}]], [[Absent], [{Expiring: 89993}]], [[{Expiring: 89991}], [{Expiring: 89985}]], *66, [[{Expiring: 89964}], [{Expiring: 89945}]], [[{Expiring: 89923}], [{Expiring: 89897}]], [[{Expiring: 89885}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &69 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e5bcac33620d402992d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e5bcac33620d402992d9d81587e22c9b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dbd47375f34948e79c6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dbd47375f34948e79c66fdf4916d0fe7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e5bcac33620d402992d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e5bcac33620d402992d9d81587e22c9b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *42
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798982454.9395742, length: 0.12432098388671875}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *25
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89986}], [{Expiring: 89981}]], [[{Expiring: 89951}], [{Expiring: 89945}]], [[{Expiring: 89923}], [{Expiring: 89921}]], [[{Expiring: 89912}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &70 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f7118b97cb324a3d937\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f7118b97cb324a3d937fb4289fde82bd', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fbe2c6fd2c5243eabb1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fbe2c6fd2c5243eabb1df486acd0f472', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f7118b97cb324a3d937\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f7118b97cb324a3d937fb4289fde82bd'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: &71
                - *13
                - slot: B
                  request: POST /withdraw/leaking/10
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: *43
                logs:
                  B: "[2027-01-03 13:20:55,178] ERROR in app: Exception on /withdraw/leaking/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [03/Jan/2027 13:20:55] \"\e[35m\e[1mPOST /withdraw/leaking/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798982455.1163568, length: 0.3217194080352783}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *25
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89990}], [{Expiring: 89990}]], [[{Expiring: 89960}], [{Expiring: 89959}]], [[{Expiring: 89890}], [{Expiring: 89885}]], [[{Expiring: 89877}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &72 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 46cec8024d7846238c3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "46cec8024d7846238c3df090159f0e54", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 57b12e513bdb4238939\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "57b12e513bdb4238939bb33c24fe78b6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 46cec8024d7846238c3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "46cec8024d7846238c3df090159f0e54"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *71
                endings: *43
                logs:
                  B: "[2027-01-03 13:20:55,534] ERROR in app: Exception on /withdraw/leaking/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 40, in read_response\n    result = self._read_response(\n             ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/resp3.py\", line 65, in _read_response\n    raw = self._buffer.readline(timeout=timeout)\n          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 117, in readline\n    self._read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/socket.py\", line 67, in _read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [03/Jan/2027 13:20:55] \"\e[35m\e[1mPOST /withdraw/leaking/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798982455.4817286, length: 0.258716344833374}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *25
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *72
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89999}], [{Expiring: 89998}]], [[{Expiring: 89956}], [{Expiring: 89956}]], [[{Expiring: 89921}], [{Expiring: 89917}]], [[{Expiring: 89910}], [Absent]]]
            has_references: false
        sources: &88 {"0": {was_tried: true, traces: [[*9, &132 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 69, function: withdraw, is_package: false}]]], naming_table: []}}
        failure: null
  - operations: &84 [['POST /withdraw/leaking/* [variant 63ed5]', 'POST /withdraw/leaking/* [variant 63ed5]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &85
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 73efb3585e67431087c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "73efb3585e67431087c537cd24a8ffb2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *44
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 52ffc91bfc3f4fb7bf3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "52ffc91bfc3f4fb7bf3b1ef620172c89", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &81 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &82 [*26, *27, [*73, 2]]
        reached: 0
        exchanges: &83 [*74, &124 {slot: B, request: POST /withdraw/leaking/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &80 {A: *75, B: *75}
        logs: {}
        state:
          clock: {start: 1798982449.9872491, length: 0.1106717586517334}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "73efb3585e67431087c537cd24a8ffb2", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *76
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a4030d3755b94820b8d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a4030d3755b94820b8d4753e1769e3ee', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 62b60493fb274f57b3f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "62b60493fb274f57b3ff498878c65371", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &120 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &121 [*77, *78, [*79, 2]]
        reached: 0
        exchanges: [&117 {slot: B, request: POST /withdraw/leaking/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}, &97 {slot: A, request: POST /withdraw/leaking/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: *80
        logs: {}
        state:
          clock: {start: 1798982450.1410785, length: 0.06492161750793457}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: a4030d3755b94820b8d4753e1769e3ee, has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &86
        Reference:
          plan: *31
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 181f3f4e8ea94267999\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "181f3f4e8ea94267999c152fbb025627", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *44
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c40502ab27c741a3879\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c40502ab27c741a3879607e2fb677049', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          events: *81
          trace: *82
          reached: 0
          exchanges: *83
          endings: *80
          logs: {}
          state:
            clock: {start: 1798982450.367791, length: 0.06502294540405273}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "181f3f4e8ea94267999c152fbb025627", has_ttl: true}]
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *38
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 757f2b8bedee48d68dd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "757f2b8bedee48d68ddbbc150875d7b6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *44
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock da70ff0073e5444d87f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'da70ff0073e5444d87f66d8c8c889441', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*26, *45, *46]
            reached: 1
            exchanges: *83
            endings: *80
            logs: {}
            state:
              clock: {start: 1798982450.252857, length: 0.0801839828491211}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "757f2b8bedee48d68ddbbc150875d7b6", has_ttl: true}]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *84
      baseline:
        serial: *85
        order_varies: false
        entries:
        - *86
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          is_leak_only: true
          runs:
          - trial: *87
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 420af42e73c94f41b46\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "420af42e73c94f41b46c8dd0893aabfb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *44
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8262b579715b40e9b51\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8262b579715b40e9b51d0a4ad9baef63", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *81
                trace: *82
                reached: 0
                exchanges: *83
                endings: *80
                logs: {}
                state:
                  clock: {start: 1798982453.1166935, length: 0.10002660751342773}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "420af42e73c94f41b46c8dd0893aabfb", has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *37, states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89978}], [{Expiring: 89974}]], [[{Expiring: 89942}], [{Expiring: 89934}]]]}
            has_references: false
        sources: *88
        failure: null
  - operations: &100 [['POST /withdraw/leaking/* [variant 63ed5]', 'POST /withdraw/leaking/* [variant a0fc5]'], false]
    progress: &113 {coverage: {run: [1, 0], missed: [0, 0], pending: [3, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &101
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7e5cbf5209eb48aeabd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7e5cbf5209eb48aeabde7428a632dfaf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *44
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 23270b5ed9484304bea\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "23270b5ed9484304bea7828c55290aa0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *81
        trace: *82
        reached: 0
        exchanges: [*74, *89]
        endings: *80
        logs: {}
        state:
          clock: {start: 1798982450.6881886, length: 0.061692237854003906}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "7e5cbf5209eb48aeabde7428a632dfaf", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *76
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c4bf200674c94669b50\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c4bf200674c94669b50311ed1dc6cf33', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *90
        - &95 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c4bf200674c94669b50\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c4bf200674c94669b50311ed1dc6cf33'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f83ad98fd52448c1927\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f83ad98fd52448c192702057ac3e4973', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &103 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &104 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &105
        - *77
        - *78
        - *91
        - *92
        - *93
        - *94
        reached: 0
        exchanges: &106 [*19, *74]
        endings: &98 {A: *75, B: *14}
        logs: {}
        state:
          clock: {start: 1798982450.5734384, length: 0.07994675636291504}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [&96 {key: [0, !bytes 'balance'], old: "90", new: "80", has_ttl: false}, {key: [0, !bytes 'wallet:lock'], old: null, new: f83ad98fd52448c192702057ac3e4973, has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &102
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6368ba71ab18407cb89\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6368ba71ab18407cb891cd97bbcb897a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *90
          - *95
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6368ba71ab18407cb89\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6368ba71ab18407cb891cd97bbcb897a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: [*19]
          endings: {B: *14}
          logs: {}
          state:
            clock: {start: 1798982450.8527002, length: 0.042571306228637695}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: &99 [*96]
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &107 {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2d91ca0e62014d62a8c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2d91ca0e62014d62a8c32a9dc552e13d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *90
            - *95
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 110e08fae1314f219d8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "110e08fae1314f219d84f32a244ba2c3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2d91ca0e62014d62a8c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2d91ca0e62014d62a8c32a9dc552e13d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
            trace:
            - *77
            - *78
            - &109 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &110 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&111 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: [*19, *97]
            endings: *98
            logs: {}
            state:
              clock: {start: 1798982450.769199, length: 0.04544425010681152}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *99
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *100
      baseline:
        serial: *101
        order_varies: false
        entries:
        - *102
        - Reference:
            plan: *76
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock baf93dda004b4261a26\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'baf93dda004b4261a26812a498aa0fbf', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *90
            - *95
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock baf93dda004b4261a26\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'baf93dda004b4261a26812a498aa0fbf'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 10877196034140e5b98\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "10877196034140e5b986782fdb19159c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *103
            events: *104
            trace: *105
            reached: 0
            exchanges: *106
            endings: *98
            logs: {}
            state:
              clock: {start: 1798982454.2173576, length: 0.12098503112792969}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*96, {key: [0, !bytes 'wallet:lock'], old: null, new: "10877196034140e5b986782fdb19159c", has_ttl: true}]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: B
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: {plan: *76, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 86e604e70eb340c5b2f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "86e604e70eb340c5b2f900c73899b2e6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *90
                - *95
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 86e604e70eb340c5b2f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "86e604e70eb340c5b2f900c73899b2e6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eacdd1d63578428fb2c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eacdd1d63578428fb2ca245603d61f5b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *103
                events: *104
                trace: *105
                reached: 0
                exchanges: *106
                endings: *98
                logs: {}
                state:
                  clock: {start: 1798982453.8328254, length: 0.1748037338256836}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*96, {key: [0, !bytes 'wallet:lock'], old: null, new: eacdd1d63578428fb2ca245603d61f5b, has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89984}]], [[{Expiring: 89972}], [{Expiring: 89970}]], [[{Expiring: 89960}], [{Expiring: 89944}]], [[{Expiring: 89932}], [Absent]], [[Absent], [{Expiring: 89993}]], [[{Expiring: 89990}], [{Expiring: 89986}]]]
            has_references: false
          - trial: {plan: *107, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *107
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7d666988aeef49ca938\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7d666988aeef49ca9386cf68d0c04786", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *90
                - *95
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d57653ce10a8402c84e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd57653ce10a8402c84ecb19b398a54c9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *108
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7d666988aeef49ca938\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7d666988aeef49ca9386cf68d0c04786"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
                trace:
                - *77
                - *78
                - *109
                - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - *110
                - [*111, 5]
                reached: 1
                exchanges: *106
                endings: *98
                logs: {}
                state:
                  clock: {start: 1798982454.0491161, length: 0.13925766944885254}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*96, {key: [0, !bytes 'wallet:lock'], old: null, new: d57653ce10a8402c84ecb19b398a54c9, has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89987}], [{Expiring: 89983}]], [[Absent], [{Expiring: 89988}]], [[{Expiring: 89974}], [{Expiring: 89964}]], [[{Expiring: 89956}], [{Expiring: 89944}]], [[{Expiring: 89943}], [{Expiring: 89942}]]]
            has_references: true
        sources: *88
        failure: null
  - operations: &125 [*112, false]
    progress: *113
    background_tables: []
    evidence:
      serial: &126
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 042906954b124f459df\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "042906954b124f459dff781df2247b4d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 042906954b124f459df\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "042906954b124f459dff781df2247b4d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3a393f3ab6434213aa3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3a393f3ab6434213aa3e69decf7f0387", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        events: &128 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &129
        - *26
        - *27
        - *50
        - *114
        - *115
        - *116
        reached: 0
        exchanges: &130 [*13, *117]
        endings: *43
        logs: {}
        state:
          clock: {start: 1798982451.0971677, length: 0.07959914207458496}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*118, {key: [0, !bytes 'wallet:lock'], old: null, new: "3a393f3ab6434213aa3e69decf7f0387", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *76
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 719a9c589a5246bc864\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "719a9c589a5246bc864f9364b57b2b73", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *119
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4652b6eeb7474fbbaae\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4652b6eeb7474fbbaae2f1d030ec2522", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *120
        trace: *121
        reached: 0
        exchanges: [*117, {slot: A, request: POST /withdraw/leaking/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: *80
        logs: {}
        state:
          clock: {start: 1798982451.0105302, length: 0.06226611137390137}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "719a9c589a5246bc864f9364b57b2b73", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &127
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9deddad27ee8449aac4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9deddad27ee8449aac4d0dfbcc779952", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *6
          - *7
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9deddad27ee8449aac4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9deddad27ee8449aac4d0dfbcc779952"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *122
          trace: *23
          reached: 0
          exchanges: *24
          endings: *123
          logs: {}
          state:
            clock: {start: 1798982451.3364768, length: 0.05636191368103027}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *25
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *51
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b862571777f243a9990\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b862571777f243a9990d45caef3aed81', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 59a6269e7cd148c4b0d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "59a6269e7cd148c4b0d18c6b3beb032f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b862571777f243a9990\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b862571777f243a9990d45caef3aed81'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *67
            trace: *68
            reached: 1
            exchanges: [*13, *124]
            endings: *43
            logs: {}
            state:
              clock: {start: 1798982451.2194707, length: 0.08401322364807129}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *25
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *125
      baseline:
        serial: *126
        order_varies: false
        entries:
        - *127
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a3387e0f3121493f8c7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3387e0f3121493f8c76d72f05c1fe70', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a3387e0f3121493f8c7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a3387e0f3121493f8c76d72f05c1fe70'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7a5bde43714441838a6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7a5bde43714441838a66e7e749507c1c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            events: *128
            trace: *129
            reached: 0
            exchanges: *130
            endings: *43
            logs: {}
            state:
              clock: {start: 1798982454.7327304, length: 0.0798187255859375}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*118, {key: [0, !bytes 'wallet:lock'], old: null, new: "7a5bde43714441838a66e7e749507c1c", has_ttl: true}]
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *87
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e1acc72423d044e183c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e1acc72423d044e183cd6cc423efc8b4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e1acc72423d044e183c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e1acc72423d044e183cd6cc423efc8b4'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d7116c1caeeb442088a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd7116c1caeeb442088a20dfdd1cc7620', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                events: *128
                trace: *129
                reached: 0
                exchanges: *130
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798982454.4404821, length: 0.10609292984008789}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*118, {key: [0, !bytes 'wallet:lock'], old: null, new: d7116c1caeeb442088a20dfdd1cc7620, has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89985}], [{Expiring: 89984}]], [[{Expiring: 89983}], [{Expiring: 89974}]], [[{Expiring: 89971}], [Absent]], [[Absent], [{Expiring: 89994}]], [[{Expiring: 89986}], [{Expiring: 89975}]]]
            has_references: false
          - trial: *131
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b0f7261e65184988965\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b0f7261e65184988965567727bef77bc', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1ae2830cb734456d8ae\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1ae2830cb734456d8ae638bccab836c6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b0f7261e65184988965\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b0f7261e65184988965567727bef77bc'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
                trace:
                - *26
                - *27
                - *55
                - *62
                - *59
                - [*47, 5]
                reached: 1
                exchanges: *130
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798982454.5718994, length: 0.11927175521850586}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*118, {key: [0, !bytes 'wallet:lock'], old: null, new: "1ae2830cb734456d8ae638bccab836c6", has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89992}]], [[{Expiring: 89989}], [{Expiring: 89983}]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89986}], [{Expiring: 89985}]], [[{Expiring: 89965}], [{Expiring: 89963}]], [[{Expiring: 89955}], [{Expiring: 89953}]]]
            has_references: true
        sources: {"0": {was_tried: true, traces: [[*15, *132]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
