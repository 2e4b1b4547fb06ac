Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /pay, POST /reward], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/pay"
    headers: &1 [[host, !bytes "127.0.0.1:24530"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ab45e92326294e5b8e1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ab45e92326294e5b8e1e54f0ce8fd24e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &7 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &14 {Redis: {name: SET, text: SET balance 90, arguments: [!bytes 'balance', [57, 48]], keys: [[SET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ab45e92326294e5b8e1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ab45e92326294e5b8e1e54f0ce8fd24e'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &24 [&3 [{id: &8 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 4062220998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 3978356162, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], &4 [{id: &11 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &25 [&12 {slot: A, request: POST /pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &26 [&149 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/reward"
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
      - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c2167695b5d84b6fb7d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c2167695b5d84b6fb7d195c511e3ef10', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &76 {slot: A, statement: &78 {Redis: {name: GET, text: GET points, arguments: [!bytes 'points'], keys: [[GET, !bytes 'points']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &77 {slot: A, statement: &85 {Redis: {name: SET, text: SET points 57, arguments: [!bytes 'points', [53, 55]], keys: [[SET, !bytes 'points']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c2167695b5d84b6fb7d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c2167695b5d84b6fb7d195c511e3ef10'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &96 [*3, [{id: &79 {actor: A, label: 3597539877, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &80 {actor: A, label: 2330516937, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], *4]
      reached: 0
      exchanges: &97 [&84 {slot: A, request: POST /reward, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'rewarded'}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &99 [&139 {key: [0, !bytes 'points'], old: "50", new: "57", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /pay, POST /pay], false]
    progress: &75 {coverage: {run: [1, 0], missed: [0, 0], pending: [2, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &29
      - plan: &39 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c6370541dadf43cc9bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c6370541dadf43cc9bce479b0679abc8', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c6370541dadf43cc9bc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c6370541dadf43cc9bce479b0679abc8'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ceb05f0026e04960a0d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ceb05f0026e04960a0d2e9e5765de30d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &15 {Redis: {name: SET, text: SET balance 80, arguments: [!bytes 'balance', [56, 48]], keys: [[SET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ceb05f0026e04960a0d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ceb05f0026e04960a0d2e9e5765de30d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &43
        - &27 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &57 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &81 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &82 [{id: &16 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &137 [{id: &17 {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &138 [{id: &18 {actor: B, label: 3978356162, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &83 [{id: &19 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &44 [*12, &20 {slot: B, request: POST /pay, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &21 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798830809.5041425, length: 0.21905279159545898}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &23 [19850, 20836, 22446, 27177, 33115, 34009, 34533, 35537, 35905, 36443, 36795, 36931, 37501, 39107, 40841, 40881, 41605, 42157, 43483, 44351, 44449, 44597]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e783c3d1e8ca4f2fa47\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e783c3d1e8ca4f2fa4740b6a3a3d8bee', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e783c3d1e8ca4f2fa47\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e783c3d1e8ca4f2fa4740b6a3a3d8bee'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0d74f372a0e9446887c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0d74f372a0e9446887cc922f607963e5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0d74f372a0e9446887c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0d74f372a0e9446887cc922f607963e5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &37
        - &87 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &140 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &141 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &90 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &91 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &152 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &153 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &92 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &38 [*20, *12]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830809.762674, length: 0.23866558074951172}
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
      - &30
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0829ea1d5e8643f9b63\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0829ea1d5e8643f9b633c58c54cf4423", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0829ea1d5e8643f9b63\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0829ea1d5e8643f9b633c58c54cf4423"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &95 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *24
          reached: 0
          exchanges: *25
          endings: &98 {A: *13}
          logs: {}
          state:
            clock: {start: 1798830810.3469832, length: 0.13028478622436523}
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
            plan: &58 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8371b2cbd09e4a82bf4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8371b2cbd09e4a82bf4bde276f5955a4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1b1071814a8f4fb59dc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1b1071814a8f4fb59dca21dc9fb097f2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8371b2cbd09e4a82bf4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8371b2cbd09e4a82bf4bde276f5955a4"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &67 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Ended: A}]
            trace: &68
            - *27
            - *28
            - &61 [&47 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &65 [&48 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &49 [&54 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: &50 [*12, &145 {slot: B, request: POST /pay, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>423 Locked</title>\n<h1>Locked</h1>\n<p>The resource that is being accessed is locked.</p>\n"}]
            endings: &51 {A: *13, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798830810.1472175, length: 0.1273026466369629}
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
    - operations: [[POST /pay, POST /pay], false]
      baseline:
        serial: *29
        order_varies: false
        entries:
        - *30
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 2df86f44776a4181910\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2df86f44776a4181910eb786a710d7d4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - *33
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2df86f44776a4181910\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2df86f44776a4181910eb786a710d7d4"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 495cd842a3a94b028bb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "495cd842a3a94b028bbad12d79e68d1c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 495cd842a3a94b028bb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "495cd842a3a94b028bbad12d79e68d1c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *36
            trace: *37
            reached: 0
            exchanges: *38
            endings: *21
            logs: {}
            state:
              clock: {start: 1798830817.7513342, length: 0.16469788551330566}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *39
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5fb3614f267d47d3a3c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5fb3614f267d47d3a3cc99294293ab4a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5fb3614f267d47d3a3c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5fb3614f267d47d3a3cc99294293ab4a"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 00e729d8f8c14e81a2a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "00e729d8f8c14e81a2aba24539c647f0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 00e729d8f8c14e81a2a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "00e729d8f8c14e81a2aba24539c647f0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *42
            trace: *43
            reached: 0
            exchanges: *44
            endings: *21
            logs: {}
            state:
              clock: {start: 1798830817.9986794, length: 0.1262972354888916}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: &114 {plan: *39, conditions: &45 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 58ad1486052f4594ace\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "58ad1486052f4594ace713119e320c7c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 58ad1486052f4594ace\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "58ad1486052f4594ace713119e320c7c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7454ed249a6149e4858\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7454ed249a6149e48582b3fea221969c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - *41
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7454ed249a6149e4858\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7454ed249a6149e48582b3fea221969c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *42
                trace: *43
                reached: 0
                exchanges: *44
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830814.621301, length: 0.10739684104919434}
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
                  conditions: *45
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89995}]], [[{Expiring: 89994}], [{Expiring: 89992}]], [[{Expiring: 89987}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89987}], [{Expiring: 89974}]], [[{Expiring: 89973}], [{Expiring: 89968}]], [[{Expiring: 89953}], [Absent]]]
            has_references: false
          - trial: {plan: &46 {order: [A, B], pauses: [*9], swaps_workers: false}, conditions: *45, is_replay: false}
            run:
              Ok:
                plan: *46
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 14caee01cac04476b88\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "14caee01cac04476b88dbac6b5ed4451", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9e4d6405b4454ab79bd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9e4d6405b4454ab79bd56a59fe7c703d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *6
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 14caee01cac04476b88\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "14caee01cac04476b88dbac6b5ed4451"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &116 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}]
                trace:
                - *27
                - &52 [*47, 2]
                - &53 [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*48, 3]
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798830814.7495432, length: 0.16086888313293457}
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
                  conditions: *45
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89964}], [{Expiring: 89960}]], [[{Expiring: 89940}], [{Expiring: 89939}]], [[{Expiring: 89930}], [{Expiring: 89921}]], [[{Expiring: 89911}], [Absent]]]
            has_references: false
          - trial: {plan: *46, conditions: &55 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *46
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d4b71f5cf1934ec7b87\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd4b71f5cf1934ec7b8713d590a69808a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c3d1ad3781af404ea2b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c3d1ad3781af404ea2bcefbc0893ed34', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &59 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &60 {slot: B, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock c3d1ad3781af404ea2b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'c3d1ad3781af404ea2bcefbc0893ed34'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d4b71f5cf1934ec7b87\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd4b71f5cf1934ec7b8713d590a69808a'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &119 [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *27
                - *52
                - [&62 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&63 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - &120 [&64 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - *53
                - [*48, 6]
                - &66 [*54, 7]
                reached: 1
                exchanges: *44
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830814.9333377, length: 0.48683762550354004}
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
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89985}]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89986}], [{Expiring: 89953}]], [[{Expiring: 89901}], [{Expiring: 89873}]], [[{Expiring: 89861}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &56 {order: [A, B], pauses: [*11, *17], swaps_workers: false}, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 0e8ad3ccd92049c7997\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "0e8ad3ccd92049c79973d93538195099", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 0e8ad3ccd92049c7997\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "0e8ad3ccd92049c79973d93538195099"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 095018400e0041e88bc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "095018400e0041e88bc95bd20b915a37", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *40
                - *41
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 095018400e0041e88bc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "095018400e0041e88bc95bd20b915a37"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &123 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *27
                - *28
                - *57
                - &125 [*47, 4]
                - &126 [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &127 [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *44
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830815.4594448, length: 0.24536776542663574}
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
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89993}]], [[{Expiring: 89990}], [{Expiring: 89970}]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89988}], [{Expiring: 89981}]], [[{Expiring: 89952}], [{Expiring: 89930}]], [[{Expiring: 89923}], [{Expiring: 89901}]], [[{Expiring: 89886}], [Absent]]]
            has_references: false
          - trial: {plan: *58, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e7aeb2ce20ab4890b2a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e7aeb2ce20ab4890b2a2516be49aa00f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ff501e3261b640beadb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ff501e3261b640beadb3961fc75ebfec', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *59
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ff501e3261b640beadb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ff501e3261b640beadb3961fc75ebfec'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e7aeb2ce20ab4890b2a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e7aeb2ce20ab4890b2a2516be49aa00f'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &69 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace: &70
                - *27
                - *28
                - *61
                - [*62, 4]
                - [*63, 5]
                - &133 [*64, 6]
                - *65
                - *66
                reached: 1
                exchanges: *44
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830817.2587154, length: 0.40410423278808594}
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
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89984}], [{Expiring: 89975}]], [[Absent], [{Expiring: 89968}]], [[{Expiring: 89961}], [{Expiring: 89949}]], [[{Expiring: 89936}], [{Expiring: 89904}]], [[{Expiring: 89895}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *58, conditions: *45, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d526779a1d07497ebdf\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd526779a1d07497ebdf46c9a02734ef7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d39864f21f8d4f5ba16\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd39864f21f8d4f5ba1630e9c9f3d0b09', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d526779a1d07497ebdf\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd526779a1d07497ebdf46c9a02734ef7'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798830818.2131748, length: 0.16334152221679688}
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
                  conditions: *45
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89991}], [{Expiring: 89988}]], [[{Expiring: 89952}], [{Expiring: 89951}]], [[{Expiring: 89929}], [{Expiring: 89907}]], [[{Expiring: 89902}], [Absent]]]
            has_references: false
          - trial: {plan: *58, conditions: *55, is_replay: true}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock b45ee25f9b924e0884e\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b45ee25f9b924e0884e93a2a951ba96d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fba21eb95cc640da849\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fba21eb95cc640da84936e755b977e5b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *59
                - *60
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock fba21eb95cc640da849\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'fba21eb95cc640da84936e755b977e5b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b45ee25f9b924e0884e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b45ee25f9b924e0884e93a2a951ba96d'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *69
                trace: *70
                reached: 1
                exchanges: *44
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830818.4373991, length: 0.10969829559326172}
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
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89995}], [{Expiring: 89995}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89993}], [{Expiring: 89993}]], [[{Expiring: 89990}], [{Expiring: 89985}]], [[{Expiring: 89984}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *58, conditions: &71 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 091056c3308c468d882\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "091056c3308c468d882b4f5d0a285483", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6f1cc194105f4da7a10\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6f1cc194105f4da7a1018ba439c18216", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 091056c3308c468d882\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "091056c3308c468d882b4f5d0a285483"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798830820.2641556, length: 0.2764923572540283}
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
                  conditions: *71
                  states: [[[Absent], [{Expiring: 89993}]], [[{Expiring: 89972}], [{Expiring: 89971}]], [[{Expiring: 89906}], [{Expiring: 89889}]], [[{Expiring: 89849}], [{Expiring: 89825}]], [[{Expiring: 89818}], [Absent]]]
            has_references: false
          - trial: {plan: *58, conditions: &72 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5b9a6f9b9da64998861\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5b9a6f9b9da6499886139264faf47c7d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4350f70d013843178fb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4350f70d013843178fb7bed01ee30b2b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5b9a6f9b9da64998861\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5b9a6f9b9da6499886139264faf47c7d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: &73 [*12, {slot: B, request: POST /pay, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: *51
                logs:
                  B: "[2027-01-01 19:13:40,780] ERROR in app: Exception on /pay [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 56, in locked_pay\n    with locked():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 41, in locked\n    if not acquire(key):\n           ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:13:40] \"\e[35m\e[1mPOST /pay HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830820.6111622, length: 0.5853390693664551}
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
                  states: [[[Absent], [{Expiring: 89988}]], [[{Expiring: 89971}], [{Expiring: 89966}]], [[{Expiring: 89876}], [{Expiring: 89874}]], [[{Expiring: 89752}], [{Expiring: 89717}]], [[{Expiring: 89690}], [Absent]]]
            has_references: false
          - trial: {plan: *58, conditions: &74 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *58
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 80f2fcb574624899bfa\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "80f2fcb574624899bfa3971983d8e272", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *5
                - *6
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1a1f0a3b4d5545278dd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a1f0a3b4d5545278dd3a63a2218b32c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 80f2fcb574624899bfa\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "80f2fcb574624899bfa3971983d8e272"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *68
                reached: 1
                exchanges: *73
                endings: *51
                logs:
                  B: "[2027-01-01 19:13:41,475] ERROR in app: Exception on /pay [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 56, in locked_pay\n    with locked():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 41, in locked\n    if not acquire(key):\n           ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:13:41] \"\e[35m\e[1mPOST /pay HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830821.3517563, length: 0.4794631004333496}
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
                  conditions: *74
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89990}], [{Expiring: 89987}]], [[{Expiring: 89946}], [{Expiring: 89937}]], [[{Expiring: 89822}], [{Expiring: 89803}]], [[{Expiring: 89790}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*8, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 41, function: locked, is_package: false}, {file: wallet.py, line: 56, function: locked_pay, is_package: false}]]]
            naming_table: []
          "4": {was_tried: true, traces: [[*10, [{file: wallet.py, line: 50, function: pay, is_package: false}, {file: wallet.py, line: 57, function: locked_pay, is_package: false}]]], naming_table: []}
        failure: null
  - operations: &101 [[POST /reward, POST /reward], false]
    progress: *75
    background_tables: []
    evidence:
      serial: &102
      - plan: *39
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6169f793eb6a4b218ca\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6169f793eb6a4b218ca212d9fbb39968", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *76
        - *77
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6169f793eb6a4b218ca\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6169f793eb6a4b218ca212d9fbb39968"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 209236e2647e4a22879\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "209236e2647e4a22879eace44002e892", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &110 {slot: B, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "57"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &111 {slot: B, statement: &86 {Redis: {name: SET, text: SET points 64, arguments: [!bytes 'points', [54, 52]], keys: [[SET, !bytes 'points']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 209236e2647e4a22879\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "209236e2647e4a22879eace44002e892"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *42
        trace: &112
        - *27
        - &100 [{id: *79, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &124 [{id: *80, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - *81
        - *82
        - &147 [{id: &88 {actor: B, label: 3597539877, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &148 [{id: &89 {actor: B, label: 2330516937, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - *83
        reached: 0
        exchanges: &113 [*84, &93 {slot: B, request: POST /reward, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'rewarded'}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830810.7859344, length: 0.36000609397888184}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &94 [{key: [0, !bytes 'points'], old: "50", new: "64", has_ttl: false}]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *31
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 584a99331bd64fb69af\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "584a99331bd64fb69afb2b58ed46e955", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &104 {slot: B, statement: *78, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: B, statement: *85, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 584a99331bd64fb69af\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "584a99331bd64fb69afb2b58ed46e955"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6dc01b6c3a144a96b4b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6dc01b6c3a144a96b4bb148edae61a33", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &106 {slot: A, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "57"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: A, statement: *86, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6dc01b6c3a144a96b4b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6dc01b6c3a144a96b4bb148edae61a33"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *36
        trace: &108
        - *87
        - &150 [{id: *88, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &151 [{id: *89, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - *90
        - *91
        - &142 [{id: *79, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &143 [{id: *80, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - *92
        reached: 0
        exchanges: &109 [*93, *84]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830811.3173988, length: 0.23972868919372559}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *94
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &103
        Reference:
          plan: *2
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f6e559ef2742445a9df\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f6e559ef2742445a9dffda7ebf89a8ef', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *76
          - *77
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f6e559ef2742445a9df\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f6e559ef2742445a9dffda7ebf89a8ef'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *95
          trace: *96
          reached: 0
          exchanges: *97
          endings: *98
          logs: {}
          state:
            clock: {start: 1798830812.0767543, length: 0.132612943649292}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *99
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &128 {order: [A, B], pauses: [*80], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 371a67c480724c96932\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "371a67c480724c96932a7ac46625f97d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            - *77
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 66b5b35455754b9c99a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "66b5b35455754b9c99aac2ee67b46860", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 371a67c480724c96932\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "371a67c480724c96932a7ac46625f97d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *67
            trace: &135
            - *27
            - *100
            - *61
            - &134 [&117 {id: *80, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - *49
            reached: 1
            exchanges: &118 [*84, &155 {slot: B, request: POST /reward, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>423 Locked</title>\n<h1>Locked</h1>\n<p>The resource that is being accessed is locked.</p>\n"}]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798830811.735868, length: 0.1961534023284912}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *99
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
    - operations: *101
      baseline:
        serial: *102
        order_varies: false
        entries:
        - *103
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 35fc33639e1f417486a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "35fc33639e1f417486aa3ef06e936ca2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *104
            - *105
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 35fc33639e1f417486a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "35fc33639e1f417486aa3ef06e936ca2"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6cf25444bcbc48caba3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6cf25444bcbc48caba346ff8db142808", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *106
            - *107
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6cf25444bcbc48caba3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6cf25444bcbc48caba346ff8db142808"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *36
            trace: *108
            reached: 0
            exchanges: *109
            endings: *21
            logs: {}
            state:
              clock: {start: 1798830819.0774567, length: 0.13920307159423828}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *94
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *39
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1fcf20fc81b6443b884\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1fcf20fc81b6443b8844546e05dc85f6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            - *77
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1fcf20fc81b6443b884\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1fcf20fc81b6443b8844546e05dc85f6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f0861cabe4dd448fb68\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f0861cabe4dd448fb68ab9cdaf6adbdf', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *110
            - *111
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f0861cabe4dd448fb68\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f0861cabe4dd448fb68ab9cdaf6adbdf'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *42
            trace: *112
            reached: 0
            exchanges: *113
            endings: *21
            logs: {}
            state:
              clock: {start: 1798830819.2824976, length: 0.20646333694458008}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *94
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          runs:
          - trial: *114
            run:
              Ok:
                plan: *39
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7da0907b12bc4ae39df\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7da0907b12bc4ae39df12536d0778b48", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - *77
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7da0907b12bc4ae39df\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7da0907b12bc4ae39df12536d0778b48"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 91c424b25c364775bd9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "91c424b25c364775bd986a7a7c2925bc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *110
                - *111
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 91c424b25c364775bd9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "91c424b25c364775bd986a7a7c2925bc"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *42
                trace: *112
                reached: 0
                exchanges: *113
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830815.8091, length: 0.24743127822875977}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *45
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89987}]], [[{Expiring: 89979}], [{Expiring: 89978}]], [[{Expiring: 89975}], [Absent]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89966}], [{Expiring: 89960}]], [[{Expiring: 89950}], [{Expiring: 89938}]], [[{Expiring: 89918}], [Absent]]]
            has_references: false
          - trial: {plan: &115 {order: [A, B], pauses: [*79], swaps_workers: false}, conditions: *45, is_replay: false}
            run:
              Ok:
                plan: *115
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9402c7142ab544b0a60\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9402c7142ab544b0a609ec18464feae5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 44e4606c34594d7cbbb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "44e4606c34594d7cbbb25faf217022df", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *77
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9402c7142ab544b0a60\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9402c7142ab544b0a609ec18464feae5"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *116
                trace:
                - *27
                - *52
                - &121 [{id: *79, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*117, 3]
                - *49
                reached: 1
                exchanges: *118
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798830816.1375477, length: 0.1914517879486084}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *99
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *45
                  states: [[[Absent], [{Expiring: 89985}]], [[{Expiring: 89955}], [{Expiring: 89948}]], [[{Expiring: 89919}], [{Expiring: 89894}]], [[{Expiring: 89887}], [{Expiring: 89883}]], [[{Expiring: 89875}], [Absent]]]
            has_references: false
          - trial: {plan: *115, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *115
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e20dbcea2b72476f8f7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e20dbcea2b72476f8f7bb023af76b851', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *78, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "57"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3e1dc3791f544757a16\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3e1dc3791f544757a169fc52dac48c1f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &129 {slot: B, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &130 {slot: B, statement: *85, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3e1dc3791f544757a16\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3e1dc3791f544757a169fc52dac48c1f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *86, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e20dbcea2b72476f8f7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e20dbcea2b72476f8f7bb023af76b851'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *119
                trace:
                - *27
                - *52
                - [&131 {id: *88, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&132 {id: *89, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - *120
                - *121
                - [*117, 6]
                - *66
                reached: 1
                exchanges: *113
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830816.4311953, length: 0.42032623291015625}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89987}]], [[Absent], [{Expiring: 89985}]], [[{Expiring: 89974}], [{Expiring: 89940}]], [[{Expiring: 89928}], [{Expiring: 89908}]], [[{Expiring: 89898}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &122 {order: [A, B], pauses: [*11, *88], swaps_workers: false}, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *122
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 025fbc47f08f434e948\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "025fbc47f08f434e948712f29a6b5b6f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - *77
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 025fbc47f08f434e948\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "025fbc47f08f434e948712f29a6b5b6f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 208b9d7cd48446a99fd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "208b9d7cd48446a99fde2cc567dd6bb0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *110
                - *111
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 208b9d7cd48446a99fd\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "208b9d7cd48446a99fde2cc567dd6bb0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *123
                trace:
                - *27
                - *100
                - *124
                - *125
                - *126
                - [{id: *88, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [{id: *89, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - *127
                reached: 2
                exchanges: *113
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830816.8929362, length: 0.2693333625793457}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89990}], [{Expiring: 89971}]], [[{Expiring: 89962}], [{Expiring: 89943}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89990}], [{Expiring: 89981}]], [[{Expiring: 89952}], [{Expiring: 89952}]], [[{Expiring: 89950}], [{Expiring: 89933}]], [[{Expiring: 89916}], [Absent]]]
            has_references: false
          - trial: {plan: *128, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *128
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 095a9e5acdd64ff2adb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "095a9e5acdd64ff2adbaf09ab5417a1e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - *77
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock effdd94fbafe4c32b69\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'effdd94fbafe4c32b693247b88900d37', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *129
                - *130
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock effdd94fbafe4c32b69\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'effdd94fbafe4c32b693247b88900d37'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 095a9e5acdd64ff2adb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "095a9e5acdd64ff2adbaf09ab5417a1e"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *69
                trace: &136
                - *27
                - *100
                - *61
                - [*131, 4]
                - [*132, 5]
                - *133
                - *134
                - *66
                reached: 1
                exchanges: *113
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830818.6827636, length: 0.3362104892730713}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *99
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89990}], [{Expiring: 89989}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89985}], [{Expiring: 89985}]], [[{Expiring: 89981}], [{Expiring: 89960}]], [[{Expiring: 89926}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *128, conditions: *45, is_replay: false}
            run:
              Ok:
                plan: *128
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 8ebd020110d34030890\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "8ebd020110d340308901683fef1172d8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - *77
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock c28c346942784d9ea5f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c28c346942784d9ea5f13f8bec3fcfd2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 8ebd020110d34030890\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "8ebd020110d340308901683fef1172d8"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *67
                trace: *135
                reached: 1
                exchanges: *118
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798830819.6039522, length: 0.17201495170593262}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *99
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *45
                  states: [[[Absent], [{Expiring: 89998}]], [[{Expiring: 89981}], [{Expiring: 89981}]], [[{Expiring: 89964}], [{Expiring: 89951}]], [[{Expiring: 89916}], [{Expiring: 89902}]], [[{Expiring: 89894}], [Absent]]]
            has_references: false
          - trial: {plan: *128, conditions: *55, is_replay: true}
            run:
              Ok:
                plan: *128
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ff5dcc5594dc4d1d8e0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ff5dcc5594dc4d1d8e0e4618b1133d8b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *76
                - *77
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f4b7483eeed14f2d9d5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f4b7483eeed14f2d9d586c99b5a7b681', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *129
                - *130
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f4b7483eeed14f2d9d5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f4b7483eeed14f2d9d586c99b5a7b681'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ff5dcc5594dc4d1d8e0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ff5dcc5594dc4d1d8e0e4618b1133d8b'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *69
                trace: *136
                reached: 1
                exchanges: *113
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798830819.8461852, length: 0.22362470626831055}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *99
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89991}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89978}], [{Expiring: 89970}]], [[{Expiring: 89957}], [{Expiring: 89956}]], [[{Expiring: 89952}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
        sources: {"4": {was_tried: true, traces: [[*80, [{file: wallet.py, line: 63, function: reward, is_package: false}]]], naming_table: []}}
        failure: null
  - operations: [[POST /reward, POST /pay], false]
    progress: &146 {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *39
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 88d0283e4f5247ca860\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "88d0283e4f5247ca8606a6052d1f6e31", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *76
        - *77
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 88d0283e4f5247ca860\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "88d0283e4f5247ca8606a6052d1f6e31"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 841cf7b75a2047d39c1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "841cf7b75a2047d39c1a135f15202a38", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *40
        - *41
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 841cf7b75a2047d39c1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "841cf7b75a2047d39c1a135f15202a38"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *42
        trace:
        - *27
        - *100
        - *124
        - *81
        - *82
        - *137
        - *138
        - *83
        reached: 0
        exchanges: [*84, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830813.007711, length: 0.14830994606018066}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &144 [{key: [0, !bytes 'balance'], old: "90", new: "80", has_ttl: false}, *139]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *31
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock f887eb57fdbf4b73989\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f887eb57fdbf4b7398941219db304cb3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f887eb57fdbf4b73989\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f887eb57fdbf4b7398941219db304cb3'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 3f12cf1d158d4a249f4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3f12cf1d158d4a249f42ab6314387b52", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *78, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "50"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *85, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 3f12cf1d158d4a249f4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "3f12cf1d158d4a249f42ab6314387b52"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *36
        trace:
        - *87
        - *140
        - *141
        - *90
        - *91
        - *142
        - *143
        - *92
        reached: 0
        exchanges: [*20, *84]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830812.6988993, length: 0.2526736259460449}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *144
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e45ed9576cdd4ab4839\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e45ed9576cdd4ab4839ced4f89bad286', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *76
          - *77
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e45ed9576cdd4ab4839\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e45ed9576cdd4ab4839ced4f89bad286'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *95
          trace: *96
          reached: 0
          exchanges: *97
          endings: *98
          logs: {}
          state:
            clock: {start: 1798830813.5894027, length: 0.08812832832336426}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *99
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *128
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 7607992853594246ad4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7607992853594246ad42e190b258da86", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            - *77
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 600d060588f7462cb98\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "600d060588f7462cb98205076697fc9d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7607992853594246ad4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7607992853594246ad42e190b258da86"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *67
            trace: *135
            reached: 1
            exchanges: [*84, *145]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798830813.316562, length: 0.16693639755249023}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *99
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
  - operations: [[POST /pay, POST /reward], false]
    progress: *146
    background_tables: []
    evidence:
      serial:
      - plan: *39
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d9816d7965d14dfbb86\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd9816d7965d14dfbb8642add4edab886', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d9816d7965d14dfbb86\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd9816d7965d14dfbb8642add4edab886'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 40e9325ca754439a968\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "40e9325ca754439a968e1842efdef5d1", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *129
        - *130
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 40e9325ca754439a968\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "40e9325ca754439a968e1842efdef5d1"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *42
        trace:
        - *27
        - *28
        - *57
        - *81
        - *82
        - *147
        - *148
        - *83
        reached: 0
        exchanges: [*12, *93]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830814.235251, length: 0.10985493659973145}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &154 [*149, *139]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *31
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1ba74128a4ae4a54b42\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1ba74128a4ae4a54b4283090bef63ece", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *104
        - *105
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1ba74128a4ae4a54b42\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1ba74128a4ae4a54b4283090bef63ece"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 25dfc751085543c58d2\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "25dfc751085543c58d218e343bc77d36", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 25dfc751085543c58d2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "25dfc751085543c58d218e343bc77d36"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *36
        trace:
        - *87
        - *150
        - *151
        - *90
        - *91
        - *152
        - *153
        - *92
        reached: 0
        exchanges: [*93, *12]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798830814.0483696, length: 0.14150023460388184}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *154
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 2040fa3c4c89469c8f3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "2040fa3c4c89469c8f31a39794345ce0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 2040fa3c4c89469c8f3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "2040fa3c4c89469c8f31a39794345ce0"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *95
          trace: *24
          reached: 0
          exchanges: *25
          endings: *98
          logs: {}
          state:
            clock: {start: 1798830814.4760728, length: 0.029396772384643555}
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
            plan: *58
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock dc7a85a5d5a54946ae5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dc7a85a5d5a54946ae5617f9183b6113', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 137c9ab461994381aa5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "137c9ab461994381aa5d93501ff882ec", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock dc7a85a5d5a54946ae5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'dc7a85a5d5a54946ae5617f9183b6113'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *67
            trace: *68
            reached: 1
            exchanges: [*12, *155]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798830814.3908534, length: 0.059700965881347656}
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
  unchecked: []
  independent: []
  aborted: null
