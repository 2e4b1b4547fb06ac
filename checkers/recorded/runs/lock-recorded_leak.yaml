Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &117 ['POST /withdraw/leaking/* [variant a0fc5]', 'POST /withdraw/leaking/* [variant 63ed5]'], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/withdraw/leaking/10"
    headers: &1 [[host, !bytes "127.0.0.1:26916"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c382dc3329c04fe7b91\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c382dc3329c04fe7b9143cfaf4676f57', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &3 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &8 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c382dc3329c04fe7b91\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c382dc3329c04fe7b9143cfaf4676f57'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &23 [&4 [{id: &9 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &5 [{id: &10 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 4174854461, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &12 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &24 [&13 {slot: A, request: POST /withdraw/leaking/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &25 [&123 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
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
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 49a6b4ec63bb4233993\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "49a6b4ec63bb423399379e20372f2173", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &44 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*4, *5]
      reached: 0
      exchanges: [{slot: A, request: POST /withdraw/leaking/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "49a6b4ec63bb423399379e20372f2173", has_ttl: true}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: &28 [['POST /withdraw/leaking/* [variant a0fc5]', 'POST /withdraw/leaking/* [variant a0fc5]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &29
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7e250f4727794c3e8d7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7e250f4727794c3e8d7c3257ecda5a80", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7e250f4727794c3e8d7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7e250f4727794c3e8d7c3257ecda5a80"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 135108f3d38c485bbf0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "135108f3d38c485bbf02bef0341711e7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 135108f3d38c485bbf0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "135108f3d38c485bbf02bef0341711e7"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &35
        - &26 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &119 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &120 [&77 {id: &15 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &121 [{id: &16 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &17 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &18 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &36 [*13, &19 {slot: B, request: POST /withdraw/leaking/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &20 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798831194.1153686, length: 0.1097710132598877}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &21 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &22 [16272, 21132, 22221, 22927, 33801, 34305, 34379, 35019, 36171, 36777, 37801, 37867, 38171, 39565, 39715, 40247, 40571, 40711, 42119, 43089, 44409, 45907]
          delay_queues: []
          has_unread_keys: false
      - plan: &79 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2627bb3a98aa42ec90d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2627bb3a98aa42ec90dd0e2233a8da73", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &124 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2627bb3a98aa42ec90d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2627bb3a98aa42ec90dd0e2233a8da73"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5907e269747245c7b25\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5907e269747245c7b25008046a307575", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &113 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5907e269747245c7b25\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5907e269747245c7b25008046a307575"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &80 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &81 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &95 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &96 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &97 [&82 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &98 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*19, *13]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798831194.2492101, length: 0.07044219970703125}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 99ee58acd16a42b0937\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "99ee58acd16a42b0937f8b13a53f4d14", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *6
          - *7
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 99ee58acd16a42b0937\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "99ee58acd16a42b0937f8b13a53f4d14"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *23
          reached: 0
          exchanges: *24
          endings: &128 {A: *14}
          logs: {}
          state:
            clock: {start: 1798831194.4726121, length: 0.06449747085571289}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1ce9990c873e4a57b7b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1ce9990c873e4a57b7bc2d3c20708ec3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a0b9cd672d9c438689a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a0b9cd672d9c438689ae256632d69a65', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1ce9990c873e4a57b7b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1ce9990c873e4a57b7bc2d3c20708ec3"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &69 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &70
            - *26
            - *27
            - &55 [&39 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &59 [&40 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &41 [&47 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &42 [*13, &93 {slot: B, request: POST /withdraw/leaking/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &43 {A: *14, B: &78 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798831194.341741, length: 0.08112549781799316}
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
          - trial: &90 {plan: *31, conditions: &37 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2ffeb7b9fd604fec870\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2ffeb7b9fd604fec87011f235904324d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2ffeb7b9fd604fec870\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2ffeb7b9fd604fec87011f235904324d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock af113cb8f8c34268920\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'af113cb8f8c34268920e730f11e5c04a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock af113cb8f8c34268920\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'af113cb8f8c34268920e730f11e5c04a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *34
                trace: *35
                reached: 0
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831196.9235518, length: 0.08019042015075684}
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
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89989}], [{Expiring: 89986}]], [[{Expiring: 89983}], [{Expiring: 89970}]], [[{Expiring: 89967}], [Absent]], [[Absent], [{Expiring: 89999}]], &61 [[{Expiring: 89998}], [{Expiring: 89997}]], [[{Expiring: 89995}], [{Expiring: 89993}]], [[{Expiring: 89992}], [Absent]]]
            has_references: false
          - trial: {plan: &38 {order: [A, B], pauses: [*10], swaps_workers: false}, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *38
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2a231bd5faff49d8a13\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2a231bd5faff49d8a13b65d78dabf14b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 257f9a91a0c54627b20\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "257f9a91a0c54627b203018e4835104e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2a231bd5faff49d8a13\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2a231bd5faff49d8a13b65d78dabf14b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831197.023816, length: 0.046152353286743164}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89986}], [{Expiring: 89982}]], [[{Expiring: 89970}], [{Expiring: 89968}]], [[{Expiring: 89966}], [Absent]]]
            has_references: false
          - trial: {plan: *38, conditions: &48 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *38
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0ea316be1bbf4d2f9fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0ea316be1bbf4d2f9fe43f41089a5d97", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *44
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e78a2b04fe854230af7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e78a2b04fe854230af7017d5083dbe83', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &53 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &54 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e78a2b04fe854230af7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e78a2b04fe854230af7017d5083dbe83'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &52 {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0ea316be1bbf4d2f9fe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0ea316be1bbf4d2f9fe43f41089a5d97"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831197.0860765, length: 0.07851862907409668}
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
                  states: [[[Absent], [{Expiring: 89998}]], [[Absent], [{Expiring: 89999}]], &68 [[{Expiring: 89989}], [{Expiring: 89988}]], [[{Expiring: 89986}], [{Expiring: 89984}]], [[{Expiring: 89982}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &49 {order: [A, B], pauses: [*12, *16], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *49
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d6b35e4e96f04189848\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd6b35e4e96f0418984895e89d31ad61a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d6b35e4e96f04189848\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd6b35e4e96f0418984895e89d31ad61a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f379c688095143bdb7e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f379c688095143bdb7e31955f722d59a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f379c688095143bdb7e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f379c688095143bdb7e31955f722d59a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *26
                - *27
                - *50
                - [*39, 4]
                - [&64 {id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&65 {id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &66 [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831197.1756668, length: 0.04306769371032715}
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
                  states: [[[Absent], [{Expiring: 89999}]], &136 [[{Expiring: 89998}], [{Expiring: 89998}]], &111 [[{Expiring: 89997}], [{Expiring: 89996}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89994}], [{Expiring: 89993}]], [[{Expiring: 89988}], [{Expiring: 89987}]], &76 [[{Expiring: 89984}], [{Expiring: 89983}]], [[{Expiring: 89978}], [Absent]]]
            has_references: false
          - trial: &138 {plan: *51, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9a2ab86fcfa3413d820\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9a2ab86fcfa3413d8201b2c9fd6d1c14", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *52
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 40d5f92730c44aa598f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "40d5f92730c44aa598f7ec4d15ea20e2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *54
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 40d5f92730c44aa598f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "40d5f92730c44aa598f7ec4d15ea20e2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9a2ab86fcfa3413d820\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9a2ab86fcfa3413d8201b2c9fd6d1c14"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *26
                - *27
                - *55
                - &63 [*56, 4]
                - [*57, 5]
                - [*58, 6]
                - *59
                - *60
                reached: 1
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831197.259536, length: 0.02862548828125}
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
                  states: [[[Absent], [{Expiring: 89999}]], *61, [[Absent], [{Expiring: 90000}]], &67 [[{Expiring: 89999}], [{Expiring: 89999}]], *61, [[{Expiring: 89996}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &62 {order: [A, B], pauses: [*11, *17], swaps_workers: false}, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 85c76a304d664ad08a2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "85c76a304d664ad08a2eddd794076319", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a7622b8a44f4b11bce\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a7622b8a44f4b11bce2f1243ec30e89", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - *33
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 85c76a304d664ad08a2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "85c76a304d664ad08a2eddd794076319"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1a7622b8a44f4b11bce\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1a7622b8a44f4b11bce2f1243ec30e89"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *26
                - *27
                - *55
                - *63
                - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*64, 6]
                - [*65, 5]
                - *66
                reached: 2
                exchanges: *36
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831197.2964325, length: 0.030676841735839844}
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
                  states: [[[Absent], [{Expiring: 90000}]], *67, [[Absent], [{Expiring: 90000}]], &137 [[{Expiring: 89997}], [{Expiring: 89997}]], [[{Expiring: 89996}], [{Expiring: 89996}]], [[{Expiring: 89995}], [{Expiring: 89994}]], *68, [[{Expiring: 89987}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &71 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c5dc1afba9ec47bfb58\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c5dc1afba9ec47bfb5876552c02521ff', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 086da1a696fd42d5943\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "086da1a696fd42d59433454c457b2294", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c5dc1afba9ec47bfb58\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c5dc1afba9ec47bfb5876552c02521ff'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *69
                trace: *70
                reached: 1
                exchanges: *42
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831197.5949504, length: 0.032997846603393555}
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
                  conditions: *71
                  states: [[[Absent], [{Expiring: 90000}]], &73 [[{Expiring: 89999}], [{Expiring: 89998}]], [[{Expiring: 89983}], [{Expiring: 89981}]], [[{Expiring: 89978}], [{Expiring: 89976}]], [[{Expiring: 89974}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &72 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2367b73f21c0445ba29\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2367b73f21c0445ba29033aacd29661c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fba82d38aba14896a28\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fba82d38aba14896a28cadba1f4f99b5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2367b73f21c0445ba29\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2367b73f21c0445ba29033aacd29661c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *69
                trace: *70
                reached: 1
                exchanges: &74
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
                  B: "[2027-01-01 19:19:57,656] ERROR in app: Exception on /withdraw/leaking/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:19:57] \"\e[35m\e[1mPOST /withdraw/leaking/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831197.6379113, length: 0.19339203834533691}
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
                  states: [[[Absent], [{Expiring: 89999}]], *73, [[{Expiring: 89984}], [{Expiring: 89984}]], [[{Expiring: 89968}], [{Expiring: 89967}]], [[{Expiring: 89966}], [Absent]]]
            has_references: false
          - trial: {plan: *51, conditions: &75 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 05ae875954a044299a3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "05ae875954a044299a3d23ec01a27f5b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 75e12508cf864cc593e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "75e12508cf864cc593eb5760575b536d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 05ae875954a044299a3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "05ae875954a044299a3d23ec01a27f5b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *69
                trace: *70
                reached: 1
                exchanges: *74
                endings: *43
                logs:
                  B: "[2027-01-01 19:19:57,860] ERROR in app: Exception on /withdraw/leaking/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:19:57] \"\e[35m\e[1mPOST /withdraw/leaking/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831197.8396971, length: 0.17888808250427246}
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
                  conditions: *75
                  states: [[[Absent], [{Expiring: 90000}]], *73, *76, [[{Expiring: 89979}], [{Expiring: 89978}]], [[{Expiring: 89977}], [Absent]]]
            has_references: false
        sources: &91 {"0": {was_tried: true, traces: [[*9, &139 [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 69, function: withdraw, is_package: false}]]], naming_table: []}}
        failure: null
  - operations: &87 [['POST /withdraw/leaking/* [variant 63ed5]', 'POST /withdraw/leaking/* [variant 63ed5]'], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &88
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8d59a3b464ee42de9b8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8d59a3b464ee42de9b805b31927fc7b7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *44
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c1d323d6f8c542e188e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c1d323d6f8c542e188e05d19c7c5b2ac', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &84 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &85 [*26, *27, [*77, 2]]
        reached: 0
        exchanges: &86 [&92 {slot: A, request: POST /withdraw/leaking/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}, &129 {slot: B, request: POST /withdraw/leaking/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &83 {A: *78, B: *78}
        logs: {}
        state:
          clock: {start: 1798831194.7926393, length: 0.09911036491394043}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "8d59a3b464ee42de9b805b31927fc7b7", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock bd111eb3de924502ba1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bd111eb3de924502ba1e673f99172175', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &94 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 605e9e5d9177499bacf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "605e9e5d9177499bacf3d9fc5cf1847a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &125 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &126 [*80, *81, [*82, 2]]
        reached: 0
        exchanges: [&122 {slot: B, request: POST /withdraw/leaking/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}, &101 {slot: A, request: POST /withdraw/leaking/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: *83
        logs: {}
        state:
          clock: {start: 1798831194.916616, length: 0.05384254455566406}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: bd111eb3de924502ba1e673f99172175, has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &89
        Reference:
          plan: *31
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 75b13ed2452345ecbc6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "75b13ed2452345ecbc65993ddaa0c27f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *44
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5828d5891c024836b24\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5828d5891c024836b246b7c59d60d30c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          events: *84
          trace: *85
          reached: 0
          exchanges: *86
          endings: *83
          logs: {}
          state:
            clock: {start: 1798831195.3006606, length: 0.12436151504516602}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "75b13ed2452345ecbc65993ddaa0c27f", has_ttl: true}]
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *38
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9533bbcfc9b84d46951\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9533bbcfc9b84d4695124fdcf7c8c547", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *44
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5c5a2c6c82ee4e96bb0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5c5a2c6c82ee4e96bb06de45e45e7103", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*26, *45, *46]
            reached: 1
            exchanges: *86
            endings: *83
            logs: {}
            state:
              clock: {start: 1798831195.0460432, length: 0.1486968994140625}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "9533bbcfc9b84d4695124fdcf7c8c547", has_ttl: true}]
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
    - operations: *87
      baseline:
        serial: *88
        order_varies: false
        entries:
        - *89
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          is_leak_only: true
          runs:
          - trial: *90
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7ade180aad87414081e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7ade180aad87414081e6235e0bdd988a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *44
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5d6c643fdfe947da854\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5d6c643fdfe947da854fe8c6af34ce23", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *84
                trace: *85
                reached: 0
                exchanges: *86
                endings: *83
                logs: {}
                state:
                  clock: {start: 1798831197.22568, length: 0.020191669464111328}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "7ade180aad87414081e6235e0bdd988a", has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *37, states: [[[Absent], [{Expiring: 90000}]], *67, [[{Expiring: 89987}], [{Expiring: 89986}]]]}
            has_references: false
        sources: *91
        failure: null
  - operations: &104 [['POST /withdraw/leaking/* [variant 63ed5]', 'POST /withdraw/leaking/* [variant a0fc5]'], false]
    progress: &118 {coverage: {run: [1, 0], missed: [0, 0], pending: [3, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &105
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bb4eac153e624519ac0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bb4eac153e624519ac0a2a6496478eb9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *44
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 73feb900d9114140b0e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "73feb900d9114140b0edb36a80f899ce", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *84
        trace: *85
        reached: 0
        exchanges: [*92, *93]
        endings: *83
        logs: {}
        state:
          clock: {start: 1798831195.8250122, length: 0.07796573638916016}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: bb4eac153e624519ac0a2a6496478eb9, has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock eb038982e35b46968c6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eb038982e35b46968c62b56012080951', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *94
        - &99 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock eb038982e35b46968c6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'eb038982e35b46968c62b56012080951'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 382507ecb3384f48aff\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "382507ecb3384f48aff9056d75f1f51c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &107 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &108 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &109
        - *80
        - *81
        - *95
        - *96
        - *97
        - *98
        reached: 0
        exchanges: &110 [*19, *92]
        endings: &102 {A: *78, B: *14}
        logs: {}
        state:
          clock: {start: 1798831195.6845603, length: 0.09427452087402344}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [&100 {key: [0, !bytes 'balance'], old: "90", new: "80", has_ttl: false}, {key: [0, !bytes 'wallet:lock'], old: null, new: "382507ecb3384f48aff9056d75f1f51c", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &106
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e88e6b501d4a47d08d8\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e88e6b501d4a47d08d8ff1c64e454e11', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *94
          - *99
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e88e6b501d4a47d08d8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e88e6b501d4a47d08d8ff1c64e454e11'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: [[{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: [*19]
          endings: {B: *14}
          logs: {}
          state:
            clock: {start: 1798831196.1514125, length: 0.04649615287780762}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: &103 [*100]
            expired_keys: []
            ports: *22
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &112 {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e4dfaa4bdc7a49d5879\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e4dfaa4bdc7a49d587968ea1dea306f9', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *94
            - *99
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock bc14fb5615064248893\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'bc14fb561506424889312d0554405aac', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e4dfaa4bdc7a49d5879\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e4dfaa4bdc7a49d587968ea1dea306f9'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}]
            trace:
            - *80
            - *81
            - &114 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &115 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&116 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: [*19, *101]
            endings: *102
            logs: {}
            state:
              clock: {start: 1798831195.941224, length: 0.12920498847961426}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *103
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
    - operations: *104
      baseline:
        serial: *105
        order_varies: false
        entries:
        - *106
        - Reference:
            plan: *79
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a10e6267f1eb48d1b75\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a10e6267f1eb48d1b75dda79acc872f8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *94
            - *99
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a10e6267f1eb48d1b75\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a10e6267f1eb48d1b75dda79acc872f8'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c39e6779f0414106864\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c39e6779f04141068640e36aacc15d64', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *107
            events: *108
            trace: *109
            reached: 0
            exchanges: *110
            endings: *102
            logs: {}
            state:
              clock: {start: 1798831197.4234042, length: 0.024098873138427734}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*100, {key: [0, !bytes 'wallet:lock'], old: null, new: c39e6779f04141068640e36aacc15d64, has_ttl: true}]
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
          - trial: {plan: *79, conditions: *37, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1fa56e0678e4416b9bd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1fa56e0678e4416b9bd80af8e1ccc2db", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *94
                - *99
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1fa56e0678e4416b9bd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1fa56e0678e4416b9bd80af8e1ccc2db"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 76c8e596a3384dc88bb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "76c8e596a3384dc88bb8858bfdacd6b6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *107
                events: *108
                trace: *109
                reached: 0
                exchanges: *110
                endings: *102
                logs: {}
                state:
                  clock: {start: 1798831197.3443258, length: 0.025188446044921875}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*100, {key: [0, !bytes 'wallet:lock'], old: null, new: "76c8e596a3384dc88bb8858bfdacd6b6", has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 89999}]], *61, [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89994}], [Absent]], [[Absent], [{Expiring: 89999}]], *111]
            has_references: false
          - trial: {plan: *112, conditions: *48, is_replay: false}
            run:
              Ok:
                plan: *112
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8f96911dcba747b989d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8f96911dcba747b989d803c17674e5c2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *94
                - *99
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock cecee9f6fe8f4e359f4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'cecee9f6fe8f4e359f4729bb0b8b8830', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *113
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8f96911dcba747b989d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8f96911dcba747b989d803c17674e5c2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
                trace:
                - *80
                - *81
                - *114
                - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - *115
                - [*116, 5]
                reached: 1
                exchanges: *110
                endings: *102
                logs: {}
                state:
                  clock: {start: 1798831197.374715, length: 0.03745889663696289}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*100, {key: [0, !bytes 'wallet:lock'], old: null, new: cecee9f6fe8f4e359f4729bb0b8b8830, has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 90000}]], *73, [[Absent], [{Expiring: 89999}]], [[{Expiring: 89998}], [{Expiring: 89995}]], [[{Expiring: 89983}], [{Expiring: 89982}]], [[{Expiring: 89981}], [{Expiring: 89980}]]]
            has_references: true
        sources: *91
        failure: null
  - operations: &130 [*117, false]
    progress: *118
    background_tables: []
    evidence:
      serial: &131
      - plan: *31
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2cb8d5d3faaf4b59bc1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2cb8d5d3faaf4b59bc18d73d1be2fc23", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2cb8d5d3faaf4b59bc1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2cb8d5d3faaf4b59bc18d73d1be2fc23"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 258afae0773a4e67a93\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "258afae0773a4e67a939ab124fa37f58", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        events: &133 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &134
        - *26
        - *27
        - *50
        - *119
        - *120
        - *121
        reached: 0
        exchanges: &135 [*13, *122]
        endings: *43
        logs: {}
        state:
          clock: {start: 1798831196.4612253, length: 0.0897367000579834}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*123, {key: [0, !bytes 'wallet:lock'], old: null, new: "258afae0773a4e67a939ab124fa37f58", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *79
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4562effa16c24a8f833\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4562effa16c24a8f83335235e51148aa", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *124
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e19c6c3ec63343aeb46\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e19c6c3ec63343aeb4697d031158f568', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *125
        trace: *126
        reached: 0
        exchanges: [*122, {slot: A, request: POST /withdraw/leaking/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: *83
        logs: {}
        state:
          clock: {start: 1798831196.3926218, length: 0.05320429801940918}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "4562effa16c24a8f83335235e51148aa", has_ttl: true}]
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &132
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d736ade0f3c7416e9d6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd736ade0f3c7416e9d62ecc210fec97f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *6
          - *7
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d736ade0f3c7416e9d6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd736ade0f3c7416e9d62ecc210fec97f'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *127
          trace: *23
          reached: 0
          exchanges: *24
          endings: *128
          logs: {}
          state:
            clock: {start: 1798831196.717129, length: 0.03396964073181152}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3ccc024a950e46e9929\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3ccc024a950e46e9929f34288e4270bc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6e1bbcd5839d44afa0d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6e1bbcd5839d44afa0def196a9019bf1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3ccc024a950e46e9929\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3ccc024a950e46e9929f34288e4270bc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *69
            trace: *70
            reached: 1
            exchanges: [*13, *129]
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831196.6100993, length: 0.06322836875915527}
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
    - operations: *130
      baseline:
        serial: *131
        order_varies: false
        entries:
        - *132
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5b3fa19262cf41249ee\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5b3fa19262cf41249ee75e3aadf37dfe", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *6
            - *7
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5b3fa19262cf41249ee\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5b3fa19262cf41249ee75e3aadf37dfe"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 599fca8611f343148b7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "599fca8611f343148b7fce51986e8569", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            events: *133
            trace: *134
            reached: 0
            exchanges: *135
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831197.5473344, length: 0.017276763916015625}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*123, {key: [0, !bytes 'wallet:lock'], old: null, new: "599fca8611f343148b7fce51986e8569", has_ttl: true}]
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
          - trial: *90
            run:
              Ok:
                plan: *31
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a2420bc22f6c4d26907\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a2420bc22f6c4d269079b80c3e7234e0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a2420bc22f6c4d26907\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a2420bc22f6c4d269079b80c3e7234e0'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d1fd7a92f8494a2c8bf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd1fd7a92f8494a2c8bf2f7ccbcd6a090', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                events: *133
                trace: *134
                reached: 0
                exchanges: *135
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831197.4730184, length: 0.02658843994140625}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*123, {key: [0, !bytes 'wallet:lock'], old: null, new: d1fd7a92f8494a2c8bf2f7ccbcd6a090, has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *37
                  states: [[[Absent], [{Expiring: 90000}]], *136, *111, [[{Expiring: 89994}], [Absent]], [[Absent], [{Expiring: 89999}]], *137]
            has_references: false
          - trial: *138
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e8b563c41afb4357a8f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e8b563c41afb4357a8f88b00c37a3d05', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *6
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5caeb8758efe46b4b1d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5caeb8758efe46b4b1d3766d448c80c7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e8b563c41afb4357a8f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e8b563c41afb4357a8f88b00c37a3d05'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
                trace:
                - *26
                - *27
                - *55
                - *63
                - *59
                - [*47, 5]
                reached: 1
                exchanges: *135
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831197.5097418, length: 0.028781652450561523}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*123, {key: [0, !bytes 'wallet:lock'], old: null, new: "5caeb8758efe46b4b1d3766d448c80c7", has_ttl: true}]
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *48
                  states: [[[Absent], [{Expiring: 89999}]], *137, [[Absent], [{Expiring: 90000}]], *73, [[{Expiring: 89992}], [{Expiring: 89992}]], [[{Expiring: 89991}], [{Expiring: 89990}]]]
            has_references: true
        sources: {"0": {was_tried: true, traces: [[*15, *139]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
