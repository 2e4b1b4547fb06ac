Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &138 ['POST /withdraw/releasing/* [variant a0fc5]', 'POST /withdraw/releasing/* [variant 3f818]'], left_out: [], expired: [], invalid_pairs: 1, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/withdraw/releasing/10"
    headers: &1 [[host, !bytes "127.0.0.1:19855"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ef71c650ed8249d798d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ef71c650ed8249d798d927978325018a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &3 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: &9 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ef71c650ed8249d798d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ef71c650ed8249d798d927978325018a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6bb1d09151e54b63886\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6bb1d09151e54b638865589141c47bef", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &46 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6bb1d09151e54b63886\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6bb1d09151e54b638865589141c47bef"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &92 [*4, *5, [*6, 2]]
      reached: 0
      exchanges: &93 [&80 {slot: A, request: POST /withdraw/releasing/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}]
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 25ca787d96dd42d2807\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "25ca787d96dd42d2807e66da62aea1dd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 25ca787d96dd42d2807\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "25ca787d96dd42d2807e66da62aea1dd"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2118d5180b1e400c9db\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2118d5180b1e400c9dbca1f931383fc2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2118d5180b1e400c9db\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2118d5180b1e400c9dbca1f931383fc2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &36
        - &27 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &52 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &140 [&76 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &141 [&77 {id: &16 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &142 [&78 {id: &17 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&113 {id: &18 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&79 {id: &19 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [*14, &20 {slot: B, request: POST /withdraw/releasing/10, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &21 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798831194.3861992, length: 0.13538837432861328}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &23 [20712, 20901, 22277, 23791, 33311, 33943, 34609, 35247, 35935, 36509, 38999, 39359, 40437, 41975, 42451, 42857, 42931, 43441, 44371, 45129, 45637, 45937]
          delay_queues: []
          has_unread_keys: false
      - plan: &82 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5724a4aa4b3d4a59ad1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5724a4aa4b3d4a59ad16a9ad27d9960d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &144 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5724a4aa4b3d4a59ad1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5724a4aa4b3d4a59ad16a9ad27d9960d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e46eed6979e2482d9f3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e46eed6979e2482d9f300441dab8f245', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e46eed6979e2482d9f3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e46eed6979e2482d9f300441dab8f245'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &84 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &85 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &115 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &116 [&86 {id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &117 [&87 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &118 [&88 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&148 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&89 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*20, *14]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798831194.5335398, length: 0.11922383308410645}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d38c8c5cc83a4d8382b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd38c8c5cc83a4d8382ba292fd50c45b7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *7
          - *8
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d38c8c5cc83a4d8382b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd38c8c5cc83a4d8382ba292fd50c45b7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *24
          reached: 0
          exchanges: *25
          endings: {A: *15}
          logs: {}
          state:
            clock: {start: 1798831194.8826926, length: 0.03724312782287598}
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
            plan: &55 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 62547c53b9a24015bd4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "62547c53b9a24015bd49bc97b429f65f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2d27b470f7ff4423962\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2d27b470f7ff44239627a53df9807dac", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 62547c53b9a24015bd4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "62547c53b9a24015bd49bc97b429f65f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &70 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &71
            - *27
            - *28
            - &59 [&40 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &63 [&41 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &42 [&49 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &43 [*14, &123 {slot: B, request: POST /withdraw/releasing/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &44 {A: *15, B: &81 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798831194.7369301, length: 0.08124518394470215}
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
          - trial: &96 {plan: *32, conditions: &38 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0d6e9641ca3648a2923\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0d6e9641ca3648a2923e8b9652763390", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0d6e9641ca3648a2923\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0d6e9641ca3648a2923e8b9652763390"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 40e099c679a04529afc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "40e099c679a04529afcef51057487e73", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 40e099c679a04529afc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "40e099c679a04529afcef51057487e73"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831197.027469, length: 0.09557032585144043}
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
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89997}], [{Expiring: 89995}]], [[{Expiring: 89992}], [{Expiring: 89988}]], [[{Expiring: 89975}], [Absent]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89992}], [{Expiring: 89989}]], &45 [[{Expiring: 89986}], [{Expiring: 89985}]], [[{Expiring: 89977}], [Absent]]]
            has_references: false
          - trial: &101 {plan: &39 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 24f8eec5326e498baba\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "24f8eec5326e498babaacdab6a7cd864", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 63f82f5717f2496ebdf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "63f82f5717f2496ebdffb730fbfe7e01", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 24f8eec5326e498baba\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "24f8eec5326e498babaacdab6a7cd864"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *27
                - &47 [*40, 2]
                - &48 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*41, 3]
                - *42
                reached: 1
                exchanges: *43
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798831197.136497, length: 0.0459134578704834}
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
                  states: [[[Absent], [{Expiring: 89996}]], *45, [[{Expiring: 89978}], [{Expiring: 89977}]], [[{Expiring: 89974}], [{Expiring: 89972}]], [[{Expiring: 89970}], [Absent]]]
            has_references: false
          - trial: &103 {plan: *39, conditions: &50 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6d2d9f4bf5684280952\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6d2d9f4bf5684280952bef8abac08b1e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 852215ee46ff45318e2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "852215ee46ff45318e2b09f6ce4e8ab5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &57 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &58 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 852215ee46ff45318e2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "852215ee46ff45318e2b09f6ce4e8ab5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &56 {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6d2d9f4bf5684280952\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6d2d9f4bf5684280952bef8abac08b1e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *47
                - &104 [&60 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&61 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - &159 [&62 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *48
                - [*41, 6]
                - &64 [*49, 7]
                reached: 1
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831197.1952753, length: 0.05125260353088379}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 90000}]], &53 [[{Expiring: 89998}], [{Expiring: 89997}]], [[{Expiring: 89995}], [{Expiring: 89993}]], [[{Expiring: 89989}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: &105 {plan: &51 {order: [A, B], pauses: [*13, *17], swaps_workers: false}, conditions: *50, is_replay: false}
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 672d393d2ee64925ba7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "672d393d2ee64925ba776f8703469847", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 672d393d2ee64925ba7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "672d393d2ee64925ba776f8703469847"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6a043a8c09e84373816\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6a043a8c09e84373816f79fdcb22018a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6a043a8c09e84373816\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6a043a8c09e84373816f79fdcb22018a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *52
                - [*40, 4]
                - [&67 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [&106 {id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&68 {id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &69 [&107 {id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831197.2600968, length: 0.0283353328704834}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 90000}]], &54 [[{Expiring: 89999}], [{Expiring: 89998}]], *53, [[Absent], [{Expiring: 90000}]], *54, [[{Expiring: 89993}], [{Expiring: 89993}]], [[{Expiring: 89992}], [{Expiring: 89991}]], [[{Expiring: 89990}], [Absent]]]
            has_references: false
          - trial: &158 {plan: *55, conditions: *50, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f442291943bc4a08850\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f442291943bc4a088506e6ef48f37624', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *56
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3308df07598941dea4e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3308df07598941dea4e40a155009dd79", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *58
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3308df07598941dea4e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3308df07598941dea4e40a155009dd79"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f442291943bc4a08850\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f442291943bc4a088506e6ef48f37624'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *28
                - *59
                - &66 [*60, 4]
                - [*61, 5]
                - [*62, 6]
                - *63
                - *64
                reached: 1
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831197.4293606, length: 0.03805661201477051}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 90000}]], &100 [[{Expiring: 89999}], [{Expiring: 89999}]], [[Absent], [{Expiring: 89999}]], &109 [[{Expiring: 89998}], [{Expiring: 89996}]], &136 [[{Expiring: 89994}], [{Expiring: 89993}]], [[{Expiring: 89991}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &65 {order: [A, B], pauses: [*12, *18], swaps_workers: false}, conditions: *50, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5fbece4b28214e54922\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5fbece4b28214e549224ff5b78a4c6a1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4fc2677958f1498ab9e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4fc2677958f1498ab9ea380eaced965c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - *34
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5fbece4b28214e54922\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5fbece4b28214e549224ff5b78a4c6a1"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4fc2677958f1498ab9e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4fc2677958f1498ab9ea380eaced965c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *59
                - *66
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [*67, 6]
                - [*68, 5]
                - *69
                reached: 2
                exchanges: *37
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831197.474794, length: 0.026860952377319336}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 90000}]], *54, [[Absent], [{Expiring: 90000}]], *54, *53, &102 [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89991}], [{Expiring: 89990}]], [[{Expiring: 89988}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &72 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 19194a4a42e14133ad2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "19194a4a42e14133ad2083a4c70dfbee", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 55a2bb4694374c80bbc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "55a2bb4694374c80bbc707ea8317e206", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 19194a4a42e14133ad2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "19194a4a42e14133ad2083a4c70dfbee"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: *43
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798831197.7381144, length: 0.025992155075073242}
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
                  states: [[[Absent], [{Expiring: 89999}]], &108 [[{Expiring: 89998}], [{Expiring: 89998}]], [[{Expiring: 89983}], [{Expiring: 89982}]], [[{Expiring: 89981}], [{Expiring: 89980}]], [[{Expiring: 89979}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &73 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 83a0fc6ea9334aff99e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "83a0fc6ea9334aff99ef56a540e69772", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 03962f3a561d48a7809\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "03962f3a561d48a7809c3ae4dc02d85e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 83a0fc6ea9334aff99e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "83a0fc6ea9334aff99ef56a540e69772"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: &74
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
                  B: "[2027-01-01 19:19:57,792] ERROR in app: Exception on /withdraw/releasing/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:19:57] \"\e[35m\e[1mPOST /withdraw/releasing/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831197.772589, length: 0.18440961837768555}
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
                  conditions: *73
                  states: [[[Absent], [{Expiring: 90000}]], *54, [[{Expiring: 89984}], [{Expiring: 89983}]], [[{Expiring: 89974}], [{Expiring: 89973}]], [[{Expiring: 89972}], [Absent]]]
            has_references: false
          - trial: {plan: *55, conditions: &75 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0bb9d17a777c405ca5e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0bb9d17a777c405ca5eefdcfa3aed69b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b5f6903f0999465e881\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b5f6903f0999465e8810e21124b60ee4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0bb9d17a777c405ca5e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0bb9d17a777c405ca5eefdcfa3aed69b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: *74
                endings: *44
                logs:
                  B: "[2027-01-01 19:19:57,998] ERROR in app: Exception on /withdraw/releasing/10 [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 69, in withdraw\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:19:58] \"\e[35m\e[1mPOST /withdraw/releasing/10 HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831197.9696052, length: 0.1946413516998291}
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
                  conditions: *75
                  states: [[[Absent], [{Expiring: 89999}]], *53, [[{Expiring: 89979}], [{Expiring: 89978}]], [[{Expiring: 89967}], [{Expiring: 89966}]], [[{Expiring: 89965}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*10, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 69, function: withdraw, is_package: false}]]], naming_table: []}}
        failure: null
  - operations: &94 [['POST /withdraw/releasing/* [variant 3f818]', 'POST /withdraw/releasing/* [variant 3f818]'], false]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence: &95
      serial:
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 33d93f3dd84440d18bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "33d93f3dd84440d18bc5c25142295e11", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *46
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 33d93f3dd84440d18bc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "33d93f3dd84440d18bc5c25142295e11"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fadf99df74824f23b71\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fadf99df74824f23b71cf6ca036f83c4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fadf99df74824f23b71\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fadf99df74824f23b71cf6ca036f83c4'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &97 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &98
        - *27
        - *28
        - &110 [*76, 2]
        - &111 [*77, 3]
        - &112 [*78, 4]
        - [*79, 5]
        reached: 0
        exchanges: &99 [*80, &90 {slot: B, request: POST /withdraw/releasing/5000, status: 400, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'too much'}]
        endings: &91 {A: *81, B: *81}
        logs: {}
        state:
          clock: {start: 1798831195.498771, length: 0.17151212692260742}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *82
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 81c4eedc4f0b4054a41\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "81c4eedc4f0b4054a414f008658288e3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &114 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 81c4eedc4f0b4054a41\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "81c4eedc4f0b4054a414f008658288e3"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8cb6b295598548faa62\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8cb6b295598548faa621a65ec6810c1e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *83
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8cb6b295598548faa62\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8cb6b295598548faa621a65ec6810c1e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *84
        - *85
        - &145 [*86, 2]
        - &146 [*87, 3]
        - &147 [*88, 4]
        - [*89, 5]
        reached: 0
        exchanges: [*90, *80]
        endings: *91
        logs: {}
        state:
          clock: {start: 1798831195.7064342, length: 0.10255932807922363}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 019773c3e95f480fb46\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "019773c3e95f480fb46b026ac93c70e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *46
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 019773c3e95f480fb46\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "019773c3e95f480fb46b026ac93c70e5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &121 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *92
          reached: 0
          exchanges: *93
          endings: &122 {A: *81}
          logs: {}
          state:
            clock: {start: 1798831195.8460386, length: 0.04668879508972168}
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
    - operations: *94
      baseline: *95
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          runs:
          - trial: *96
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a8568d2fdd614cb49b5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a8568d2fdd614cb49b513e8d1f9e4324', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a8568d2fdd614cb49b5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a8568d2fdd614cb49b513e8d1f9e4324'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6e41effe1405498a856\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6e41effe1405498a85669344468db1b8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6e41effe1405498a856\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6e41effe1405498a85669344468db1b8"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *97
                trace: *98
                reached: 0
                exchanges: *99
                endings: *91
                logs: {}
                state:
                  clock: {start: 1798831197.2942586, length: 0.02320122718811035}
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
                  states: [[[Absent], [{Expiring: 90000}]], *54, [[{Expiring: 89997}], [Absent]], [[Absent], [{Expiring: 90000}]], *100, [[{Expiring: 89998}], [Absent]]]
            has_references: false
          - trial: *101
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock aa996602e6ba4db4835\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'aa996602e6ba4db4835a06e630ed70d3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 124cd930b3e6462db19\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "124cd930b3e6462db1942cd7bcc116bf", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock aa996602e6ba4db4835\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'aa996602e6ba4db4835a06e630ed70d3'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
                trace: [*27, *47, *48, [*49, 3]]
                reached: 1
                exchanges: [*80, {slot: B, request: POST /withdraw/releasing/5000, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
                endings: *91
                logs: {}
                state:
                  clock: {start: 1798831197.3208823, length: 0.018810749053955078}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *38, states: [[[Absent], [{Expiring: 90000}]], *102, [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89991}], [Absent]]]}
            has_references: false
          - trial: *103
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c457f48476d3491f9fe\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c457f48476d3491f9fe1a1c129a36156', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b2910397ffd04bb18e0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b2910397ffd04bb18e0d27939a070542', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b2910397ffd04bb18e0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b2910397ffd04bb18e0d27939a070542'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c457f48476d3491f9fe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c457f48476d3491f9fe1a1c129a36156'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
                trace:
                - *27
                - *47
                - *104
                - [*62, 4]
                - *48
                - [*49, 5]
                reached: 1
                exchanges: *99
                endings: *91
                logs: {}
                state:
                  clock: {start: 1798831197.344961, length: 0.0410761833190918}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 89999}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89994}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: *105
            run:
              Ok:
                plan: *51
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 13cbc7da369d4361808\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "13cbc7da369d436180897d6c08f2583e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 13cbc7da369d4361808\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "13cbc7da369d436180897d6c08f2583e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 35daaea6baf14ca19b7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "35daaea6baf14ca19b7748a1d1faac1d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 35daaea6baf14ca19b7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "35daaea6baf14ca19b7748a1d1faac1d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
                trace:
                - *27
                - *28
                - *59
                - [*67, 2]
                - [*106, 4]
                - [*107, 5]
                reached: 2
                exchanges: *99
                endings: *91
                logs: {}
                state:
                  clock: {start: 1798831197.3938632, length: 0.02822113037109375}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 89999}]], *108, [[Absent], [{Expiring: 89999}]], *109, [[{Expiring: 89994}], [{Expiring: 89994}]], [[{Expiring: 89992}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: &124 [['POST /withdraw/releasing/* [variant 3f818]', 'POST /withdraw/releasing/* [variant a0fc5]'], false]
    progress: &139 {coverage: {run: [1, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &125
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e9d92cd7fb5e4515986\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e9d92cd7fb5e451598684819ab4d6498', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *46
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e9d92cd7fb5e4515986\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e9d92cd7fb5e451598684819ab4d6498'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6b8b0107c28e4b9fb92\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6b8b0107c28e4b9fb929fb222a556f06", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6b8b0107c28e4b9fb92\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6b8b0107c28e4b9fb929fb222a556f06"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &128
        - *27
        - *28
        - *110
        - *111
        - *112
        - [*113, 5]
        - &143 [*79, 6]
        reached: 0
        exchanges: &129 [*80, *20]
        endings: &119 {A: *81, B: *15}
        logs: {}
        state:
          clock: {start: 1798831196.1091828, length: 0.17441105842590332}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &120 [{key: [0, !bytes 'balance'], old: "90", new: "80", has_ttl: false}]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *82
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 656ab2c636154f56930\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "656ab2c636154f56930f923aef614a96", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *114
        - &131 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 656ab2c636154f56930\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "656ab2c636154f56930f923aef614a96"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 09b7b50404634a75966\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "09b7b50404634a75966515e45914b5da", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &132 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 09b7b50404634a75966\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "09b7b50404634a75966515e45914b5da"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &133 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &134
        - *84
        - *85
        - *115
        - *116
        - *117
        - *118
        - &149 [*89, 6]
        reached: 0
        exchanges: &135 [*20, *80]
        endings: *119
        logs: {}
        state:
          clock: {start: 1798831195.9192123, length: 0.13222432136535645}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *120
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &126
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 14e715747cb84f829dd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "14e715747cb84f829dd279eabea597d7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *46
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 14e715747cb84f829dd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "14e715747cb84f829dd279eabea597d7"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *121
          trace: *92
          reached: 0
          exchanges: *93
          endings: *122
          logs: {}
          state:
            clock: {start: 1798831196.446938, length: 0.029029130935668945}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 118eb9a4d51a4abe8e0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "118eb9a4d51a4abe8e0776eda06e0e19", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 118eb9a4d51a4abe8e0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "118eb9a4d51a4abe8e0776eda06e0e19"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 38dfe7e9b12b4a44ba3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "38dfe7e9b12b4a44ba34e6b4db16d22d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*27, *28, *59, [*49, 2]]
            reached: 1
            exchanges: [*80, *123]
            endings: *91
            logs: {}
            state:
              clock: {start: 1798831196.3436327, length: 0.07480669021606445}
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
    - operations: *124
      baseline: &130
        serial: *125
        order_varies: false
        entries:
        - *126
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *96
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b814437d289e4bc682c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b814437d289e4bc682caf887affb158a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b814437d289e4bc682c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b814437d289e4bc682caf887affb158a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fb78bfef2bb74597b5c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fb78bfef2bb74597b5cddb0652c5c708', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fb78bfef2bb74597b5c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fb78bfef2bb74597b5cddb0652c5c708'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *127
                trace: *128
                reached: 0
                exchanges: *129
                endings: *119
                logs: {}
                state:
                  clock: {start: 1798831197.5226405, length: 0.024576663970947266}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *120
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89999}]], *108, [[{Expiring: 89997}], [Absent]], [[Absent], [{Expiring: 90000}]], *100, *53, [[{Expiring: 89996}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
    - operations: *124
      baseline: *130
      evidence:
        study:
          holder: B
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: &161 {plan: *82, conditions: *38, is_replay: false}
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 91106e71b018441da42\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "91106e71b018441da42da72e0c0fccb9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *114
                - *131
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 91106e71b018441da42\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "91106e71b018441da42da72e0c0fccb9"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 10bc8f6d2cef4c3a9c2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "10bc8f6d2cef4c3a9c2f8066c8e01c99", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *132
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 10bc8f6d2cef4c3a9c2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "10bc8f6d2cef4c3a9c2f8066c8e01c99"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *133
                trace: *134
                reached: 0
                exchanges: *135
                endings: *119
                logs: {}
                state:
                  clock: {start: 1798831197.558644, length: 0.04272603988647461}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *120
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *38
                  states: [[[Absent], [{Expiring: 89999}]], &168 [[{Expiring: 89996}], [{Expiring: 89996}]], *136, [[{Expiring: 89991}], [Absent]], [[Absent], [{Expiring: 90000}]], *54, [[{Expiring: 89996}], [Absent]]]
            has_references: false
          - trial: {plan: &137 {order: [B, A], pauses: [*18], swaps_workers: false}, conditions: *50, is_replay: false}
            run:
              Ok:
                plan: *137
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 13cec05cf471422493f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "13cec05cf471422493f44e3f0d4c083c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *114
                - *131
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 422b6fadca29463d97e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "422b6fadca29463d97ef3866f7535fca", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *83
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 422b6fadca29463d97e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "422b6fadca29463d97ef3866f7535fca"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 13cec05cf471422493f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "13cec05cf471422493f44e3f0d4c083c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Ended: B}]
                trace:
                - *84
                - *85
                - &150 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - [&151 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                reached: 1
                exchanges: *135
                endings: *119
                logs: {}
                state:
                  clock: {start: 1798831197.6065688, length: 0.02527904510498047}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *120
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *50
                  states: [[[Absent], [{Expiring: 90000}]], *54, [[Absent], [{Expiring: 90000}]], *53, [[{Expiring: 89995}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  - operations: &152 [*138, false]
    progress: *139
    background_tables: []
    evidence:
      serial: &153
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b03b123158b84a1890e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b03b123158b84a1890e0f6b0f4078b2e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b03b123158b84a1890e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b03b123158b84a1890e0f6b0f4078b2e'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 8bf5280df054481aa69\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8bf5280df054481aa696188911030e75", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8bf5280df054481aa69\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8bf5280df054481aa696188911030e75"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &155 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &156
        - *27
        - *28
        - *52
        - *140
        - *141
        - *142
        - *143
        reached: 0
        exchanges: &157 [*14, *90]
        endings: *44
        logs: {}
        state:
          clock: {start: 1798831196.7410548, length: 0.059947967529296875}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *26
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *82
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 0578bd24d7874a54be9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0578bd24d7874a54be9004315913cbb5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *144
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0578bd24d7874a54be9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0578bd24d7874a54be9004315913cbb5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 08ba1f8545e44ee9a1c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "08ba1f8545e44ee9a1c45d58d31a9180", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &162 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &163 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 08ba1f8545e44ee9a1c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "08ba1f8545e44ee9a1c45d58d31a9180"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &164 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &165
        - *84
        - *85
        - *145
        - *146
        - *147
        - [*148, 5]
        - *149
        reached: 0
        exchanges: &166 [*90, *14]
        endings: *44
        logs: {}
        state:
          clock: {start: 1798831196.6338084, length: 0.07494854927062988}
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
      - &154
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 81c964333d6843b484b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "81c964333d6843b484b728567f756e8a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *144
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 81c964333d6843b484b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "81c964333d6843b484b728567f756e8a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: [[{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: [*90]
          endings: {B: *81}
          logs: {}
          state:
            clock: {start: 1798831196.9124265, length: 0.0308837890625}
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
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e7e482d0af704327935\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e7e482d0af7043279352a5ed83d3ddb1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *144
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e7e482d0af704327935\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e7e482d0af7043279352a5ed83d3ddb1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock afdde9b5c10d4c83a0f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'afdde9b5c10d4c83a0f4be3616e7321b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*84, *85, *150, [*151, 2]]
            reached: 1
            exchanges: [*90, {slot: A, request: POST /withdraw/releasing/10, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: *91
            logs: {}
            state:
              clock: {start: 1798831196.8404255, length: 0.051260948181152344}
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
    - operations: *152
      baseline: &160
        serial: *153
        order_varies: false
        entries:
        - *154
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *96
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f0ed03a25ee847b8806\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f0ed03a25ee847b8806327e416f9607b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f0ed03a25ee847b8806\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f0ed03a25ee847b8806327e416f9607b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3296e74ee95d4844bc6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3296e74ee95d4844bc694ea66648f56f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3296e74ee95d4844bc6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3296e74ee95d4844bc694ea66648f56f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *155
                trace: *156
                reached: 0
                exchanges: *157
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798831197.6440065, length: 0.025017499923706055}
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
                  states: [[[Absent], [{Expiring: 89999}]], *54, &167 [[{Expiring: 89997}], [{Expiring: 89997}]], [[{Expiring: 89996}], [Absent]], [[Absent], [{Expiring: 89999}]], *108, [[{Expiring: 89997}], [Absent]]]
            has_references: false
          - trial: *158
            run:
              Ok:
                plan: *55
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c0ceab0e301d49e7939\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c0ceab0e301d49e79390539dee982bd1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3220598ca8444569903\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3220598ca8444569903d7a954e53a068", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *57
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3220598ca8444569903\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3220598ca8444569903d7a954e53a068"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c0ceab0e301d49e7939\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c0ceab0e301d49e79390539dee982bd1'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
                trace:
                - *27
                - *28
                - *59
                - *66
                - *159
                - *63
                - [*49, 6]
                reached: 1
                exchanges: *157
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798831197.675512, length: 0.022200345993041992}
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
                  conditions: *50
                  states: [[[Absent], [{Expiring: 90000}]], *54, [[Absent], [{Expiring: 89999}]], *108, [[{Expiring: 89997}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
    - operations: *152
      baseline: *160
      evidence:
        study:
          holder: B
          keys: [[0, !bytes 'wallet:lock']]
          are_known: true
          runs:
          - trial: *161
            run:
              Ok:
                plan: *82
                fault: null
                steps:
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 201bbbe603d048378ea\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "201bbbe603d048378ea39f123ac03489", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *144
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 201bbbe603d048378ea\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "201bbbe603d048378ea39f123ac03489"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a275057d30dd4415ad5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a275057d30dd4415ad55d3d35e7cfb1a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *162
                - *163
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a275057d30dd4415ad5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a275057d30dd4415ad55d3d35e7cfb1a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *164
                trace: *165
                reached: 0
                exchanges: *166
                endings: *44
                logs: {}
                state:
                  clock: {start: 1798831197.7102387, length: 0.018400192260742188}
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
                  states: [[[Absent], [{Expiring: 89999}]], *108, [[{Expiring: 89997}], [Absent]], [[Absent], [{Expiring: 89998}]], *167, *168, [[{Expiring: 89995}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
